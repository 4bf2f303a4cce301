import { describeOlderStandby, isBehind } from '#libs/contracts';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import type { ServiceCondition } from './service-conditions.js';

const ALARM_LAG_SECONDS = 60;
/** The alarm outlasts the lag by this time, so that a job with many large statements raises it only once. */
const CALM_MS = 300_000;

/** Decides on the alarms about standbys that are far behind, or that have an older MariaDB than their writer. */
export class StandbyAlarms {
  /** Since when each service's standby has been seen to keep up, by service id. */
  private calmSinceMs = new Map<string, number>();

  /** The alarms of `unsettledIds` stay as they are. */
  judge(services: readonly ServiceCondition[], nowMs: number): { alarms: NewAlarm[]; unsettledIds: string[] } {
    const pairs = services.filter(({ service }) => service.spec.standbyNodeId !== null);
    const calm = pairs.filter(({ state }) => state === 'up');
    this.calmSinceMs = new Map(calm.map(({ service: { id } }) => [id, this.calmSinceMs.get(id) ?? nowMs]));
    return {
      alarms: pairs.flatMap(toAlarm),
      unsettledIds: pairs
        .map(({ service }) => service.id)
        .filter((id) => nowMs - (this.calmSinceMs.get(id) ?? nowMs) < CALM_MS),
    };
  }
}

function toAlarm({ service: { id, name }, writer, standby, reason }: ServiceCondition): NewAlarm[] {
  if (writer === null || standby === null) return [];
  const isOlder = describeOlderStandby(standby.version, writer.server.version ?? '') !== null;
  if (standby.lagSeconds < ALARM_LAG_SECONDS && !isOlder) return [];
  return [
    {
      code: 'database-standby',
      severity: 'warning',
      subject: { type: 'database-service', id, name },
      message: `The database service ${name} is degraded. ${reason}`,
      hint: isBehind(standby)
        ? 'Let the standby catch up. If this recurs, check that database for tables without a primary key.'
        : 'Keep the role on the newer node until both have the same version.',
    },
  ];
}
