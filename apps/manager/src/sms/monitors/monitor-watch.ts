import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SmsGroupEntity } from '../groups/group.entity.js';
import { OutgoingMessages } from '../messages/outgoing.js';
import { findRefusedNumbers } from '../messages/refused-numbers.js';
import { MonitorStatuses } from './monitor-statuses.js';
import { SmsMonitorEntity } from './monitor.entity.js';
import type { SmsMonitorStatus } from './monitor.schemas.js';

const INTERVAL_MS = 5000;
/** After a start of the manager, all nodes must have reported before their results are compared. */
const SETTLING_MS = 20_000;
const LINES_PER_SMS = 3;

/** Records the changes that are due. A flapping host causes at most one notice per minute. */
const RECORD_CHANGES = `WITH changed AS (
    INSERT INTO sms.monitor_notice AS last (monitor_id, is_down, at)
    SELECT seen.id, seen.is_down, now() FROM unnest($1::text[], $2::boolean[]) AS seen (id, is_down)
    WHERE seen.is_down <> coalesce((SELECT is_down FROM sms.monitor_notice WHERE monitor_id = seen.id), false)
    ON CONFLICT (monitor_id) DO UPDATE SET is_down = excluded.is_down, at = now() WHERE last.at < now() - interval '1 minute'
    RETURNING monitor_id AS id)
  SELECT id FROM changed`;

/** Notifies a monitor's contact group when its host fails or recovers. */
@Injectable()
export class MonitorWatch extends BackgroundLoop {
  constructor(
    private readonly transactor: Transactor,
    private readonly statuses: MonitorStatuses,
    private readonly outgoing: OutgoingMessages,
  ) {
    super(INTERVAL_MS, SETTLING_MS);
  }

  async work(): Promise<void> {
    const monitors = await readEntities(this.transactor.reader, SmsMonitorEntity, 'ORDER BY name');
    if (monitors.length === 0) {
      this.sleepUntilChanged(['sms_monitor']);
      return;
    }
    const statuses = await this.statuses.read();
    const ids = monitors.filter(({ id, spec }) => spec.enabled && statuses.has(id)).map(({ id }) => id);
    await this.transactor.run(async (tx) => {
      const rows = await rowsOf<{ id: string }>(tx, RECORD_CHANGES, [
        ids,
        ids.map((id) => statuses.get(id)?.state === 'down'),
      ]);
      const changed = monitors.filter(({ id }) => rows.some((row) => row.id === id));
      // A dead switch takes many hosts with it, so the changes for one group share a message.
      for (const [groupId, sender] of new Map(changed.map(({ spec }) => [spec.groupId, spec.sender]))) {
        const lines = changed
          .filter(({ spec }) => spec.groupId === groupId)
          .map((one) => describeChange(one, statuses.get(one.id)));
        await this.notify(tx, groupId, sender, lines.sort());
      }
    });
  }

  private async notify(tx: EntityManager, groupId: string, from: string, lines: readonly string[]): Promise<void> {
    const group = await tx.findOneBy(SmsGroupEntity, { id: groupId });
    const numbers = (group?.spec.members ?? []).map(({ number }) => number.slice(1));
    const refused = await findRefusedNumbers(tx, numbers);
    const more = lines.length > LINES_PER_SMS ? `\nFurther changes: ${lines.length - LINES_PER_SMS}` : '';
    const text = lines.slice(0, LINES_PER_SMS).join('\n') + more;
    const messages = numbers.filter((to) => !refused.has(to)).map((to) => ({ to, text }));
    await this.outgoing.queueAll(tx, { from, class: 'urgent', accountId: null }, messages);
  }
}

const describeChange = ({ name, spec }: SmsMonitorEntity, status: SmsMonitorStatus | undefined): string =>
  status?.state === 'down'
    ? `DOWN ${name} (${spec.host}): ${status.reason.slice(0, 100).replaceAll(/\p{Cc}/gu, ' ')}`
    : `UP ${name} (${spec.host})`;
