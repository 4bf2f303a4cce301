import { Injectable } from '@nestjs/common';
import { SETTLING_MS } from '../../fleet/observations/watch/settling.js';
import { raiseOrUpdateAlarm } from '../../records/alarms/raise-or-update-alarm.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { GroupViews } from './group-views.js';
import { RedundancyGroups } from './groups.service.js';

const INTERVAL_MS = 10_000;

/** Raises an alarm for each identity whose data could not be copied in two consecutive checks. */
@Injectable()
export class CopyWatch extends BackgroundLoop {
  private failingIds: readonly string[] = [];

  constructor(
    private readonly groups: RedundancyGroups,
    private readonly views: GroupViews,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, SETTLING_MS);
  }

  async work(): Promise<void> {
    const { alarms, transactor } = this;
    const groups = (await this.groups.all(transactor.reader)).filter(({ spec }) =>
      spec.identities.some(({ directories }) => directories !== undefined),
    );
    if (groups.length === 0) this.sleepUntilChanged(['redundancy_group']);
    const views = groups.length === 0 ? [] : await this.views.views(groups);
    const wanted = views.flatMap((group) =>
      group.status.identities.flatMap(({ name, roleId, copies = [] }): NewAlarm[] => {
        const failures = copies.flatMap((one) =>
          one.failure === null ? [] : [`The data of ${name} could not be copied to ${one.name}: ${one.failure}`],
        );
        const hint = 'Fix the cause. The copy is retried at least once a minute.';
        if (failures.length === 0) return [];
        const subject = { type: 'writer-role', id: roleId, name } as const;
        return [{ code: 'standby-data', severity: 'warning', subject, message: failures.slice(0, 3).join(' '), hint }];
      }),
    );
    const raised = await alarms.raised('standby-data');
    for (const alarm of wanted.filter(({ subject }) => this.failingIds.includes(subject.id)))
      await raiseOrUpdateAlarm({ alarms, transactor }, alarm, raised.get(alarm.subject.id));
    this.failingIds = wanted.map(({ subject }) => subject.id);
    for (const id of raised.keys()) {
      if (!this.failingIds.includes(id)) await transactor.run((tx) => alarms.clear(tx, 'standby-data', id));
    }
  }
}
