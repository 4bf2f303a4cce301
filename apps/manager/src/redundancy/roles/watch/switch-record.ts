import { Injectable } from '@nestjs/common';
import type { RoleSwitch, WriterRole } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { newId } from '../../../platform/common/new-id.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { Page } from '../../../platform/http/lists/paginate.js';
import type { NewEvent } from '../../../records/events/event.js';
import { EventsService } from '../../../records/events/events.service.js';
import type { RoleSwitchesQuery, RoleSwitchView } from '../../model/role-records.dto.js';
import { NO_ORDERS } from '../../model/orders.js';
import { fingerprintOf, insertSwitch, OF_A_ROLE, pageOfSwitches } from '../../model/switches.js';
import { groundOf } from '../status/partnership-views.js';
import { nodeIn, reportIn, type RolesSnapshot } from '../status/roles-snapshot.js';
import { addProviderTime, measureProviderMs } from '../../../fleet/node-reports/routing.js';

type NewReport = Omit<RoleSwitchView, 'id' | 'confirmedBy'> & Pick<RoleSwitch, 'isAfterStop'>;

const CAUSES: Readonly<Record<RoleSwitch['cause'], string>> = {
  start: 'at its start',
  failure: 'after a failure',
  handover: 'by a handover',
  fallback: 'by automatic fallback',
  preemption: 'by preemption',
  lock: 'because of a lock',
};

const keyOf = (reported: NewReport): string => `${reported.roleId} ${fingerprintOf(reported)}`;

/**
 * Stores one failover report and one event for each move of a role, including moves made while no manager was running.
 */
@Injectable()
export class SwitchRecord {
  /** The moves already stored. Nodes repeat their latest moves in every report. */
  private written: ReadonlySet<string> = new Set();

  constructor(
    private readonly events: EventsService,
    private readonly transactor: Transactor,
  ) {}

  page(query: RoleSwitchesQuery): Promise<Page<RoleSwitchView>> {
    return pageOfSwitches(this.transactor.reader, query);
  }

  async recordNew(snapshot: RolesSnapshot): Promise<void> {
    const reported = snapshot.section.roles
      .flatMap((role) => switchesOf(snapshot, role))
      .sort((a, b) => a.epoch - b.epoch);
    for (const one of reported) {
      if (this.written.has(keyOf(one))) continue;
      await this.transactor.run(async (tx) => {
        const confirmedBy = one.decidedBy === 'confirmation' ? await confirmerAt(tx, one.at) : null;
        const { isAfterStop: _onlyInEvent, ...report } = one;
        if (await insertSwitch(tx, { id: newId(snapshot.now), ...report, confirmedBy }))
          await this.events.record(tx, eventOf(one));
      });
    }
    this.written = new Set(reported.map(keyOf));
  }
}

function switchesOf(
  snapshot: RolesSnapshot,
  { id: roleId, name: roleName, candidates, addresses }: WriterRole,
): NewReport[] {
  const { lock, move } = snapshot.orders.get(roleId) ?? NO_ORDERS;
  return candidates.flatMap(({ machineId }) => {
    const roleReport = snapshot.observations.get(machineId)?.report.writerRoles?.find(({ id }) => id === roleId);
    // A holder that is not a voter does not know whether a voter decided the move alone, so that information is taken
    // from the voters' reports.
    const [ofVoter] = snapshot.voterIds.includes(machineId)
      ? []
      : snapshot.voterIds.flatMap((id) => groundOf(snapshot, id) ?? []);
    return (roleReport?.switches ?? []).flatMap((reported) => {
      const { epoch, at, cause, gapMs, steps, fromMachineId, aloneBy, isAfterStop } = reported;
      const providerMs = measureProviderMs(snapshot.observations.get(machineId)?.report, addresses, at);
      const isIncomplete = providerMs === 'pending' || reported.isMeasuring === true;
      if (isIncomplete && reportIn(snapshot, machineId) !== null) return [];
      const handover = cause === 'handover' && move?.to.nodeId === machineId && epoch > move.fromEpoch ? move : null;
      const order = cause === 'lock' && lock?.nodeId === machineId ? lock : handover;
      return {
        ...OF_A_ROLE,
        roleId,
        roleName,
        epoch,
        at,
        cause,
        isAfterStop,
        ...addProviderTime(gapMs, providerMs === 'pending' ? null : providerMs),
        ...(steps === undefined ? {} : { steps }),
        from: fromMachineId === null ? null : nodeIn(snapshot, fromMachineId),
        to: nodeIn(snapshot, machineId),
        isDrill: handover?.isDrill ?? false,
        orderedBy: order?.by ?? null,
        decidedBy: aloneBy ?? ofVoter ?? 'voters',
      };
    });
  });
}

/**
 * Returns the user who confirmed, shortly before the move at `at`, that the other voters were off. The search window
 * allows ten minutes for the role to start, plus clock skew between the holder and the manager.
 */
async function confirmerAt(tx: EntityManager, at: string): Promise<string | null> {
  const [order] = await rowsOf<{ name: string }>(
    tx,
    `SELECT actor->>'userName' AS name FROM operation WHERE kind = 'arbiter.vote-alone' AND state IN ('running', 'succeeded')
       AND $1::timestamptz BETWEEN created_at - interval '5 s' AND created_at + interval '11 min'
     ORDER BY created_at DESC LIMIT 1`,
    [at],
  );
  return order?.name ?? null;
}

function eventOf({ roleId, roleName, from, to, cause, isDrill, epoch, gapMs, isAfterStop }: NewReport): NewEvent {
  const why = isAfterStop === true ? "after its holder's agent was stopped" : CAUSES[cause];
  const former = from === null ? '' : from.nodeId === to.nodeId ? ' again' : ` from ${from.name}`;
  const gap = gapMs === null ? '' : `, a gap of ${gapMs} ms`;
  return {
    type: 'role-switched',
    severity: cause === 'failure' || cause === 'preemption' ? 'warning' : 'info',
    subject: { type: 'writer-role', id: roleId, name: roleName },
    message: `${to.name} took ${roleName}${former} ${isDrill ? 'in a drill' : why} (epoch ${epoch}${gap}).`,
  };
}
