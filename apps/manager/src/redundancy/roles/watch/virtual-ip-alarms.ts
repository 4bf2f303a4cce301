import type { EntityManager } from 'typeorm';
import type { Alarm, NewAlarm } from '../../../records/alarms/alarm.js';
import { countUnplannedMoves } from '../../model/switches.js';

const PERIOD_MINUTES = 15;
/** One failure with its failback causes two moves, so it must stay below this number. */
const FLAPPING_MOVES = 4;

/** Returns an alarm for virtual IPs that keep moving. The alarm lasts until they have not moved for a whole period. */
export async function findFlappingVirtualIps(
  tx: EntityManager,
  raised: ReadonlyMap<string, Alarm>,
  now: Date,
): Promise<NewAlarm[]> {
  const periodMs = PERIOD_MINUTES * 60_000;
  // The period extends into the future, because a director's clock may be ahead.
  const groups = await countUnplannedMoves(tx, new Date(now.getTime() - periodMs), new Date(now.getTime() + periodMs));
  return groups
    .filter(({ roleId, count }) => count >= FLAPPING_MOVES || raised.has(roleId))
    .map(({ roleId, name }) => ({
      code: 'virtual-ip-flapping',
      severity: 'warning',
      subject: { type: 'redundancy', id: roleId, name },
      message: `The virtual IP ${name} keeps moving between the directors: at least ${FLAPPING_MOVES} times within ${PERIOD_MINUTES} minutes.`,
      hint: 'Check the directors for overload, and the network between them for packet loss. "directorate redundancy history" lists the moves.',
    }));
}
