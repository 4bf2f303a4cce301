import type { Alarm, NewAlarm } from './alarm.js';
import type { AlarmsService } from './alarms.service.js';
import type { Transactor } from '../../platform/database/transactor.js';

/**
 * Raises an alarm, or updates the text of one that is already raised. Only a new or more severe alarm counts as raised
 * again.
 */
export async function raiseOrUpdateAlarm(
  { alarms, transactor }: { readonly alarms: AlarmsService; readonly transactor: Transactor },
  alarm: NewAlarm,
  known: Alarm | undefined,
): Promise<void> {
  if (known?.message === alarm.message && known.hint === alarm.hint && known.severity === alarm.severity) return;
  const isWorse = known === undefined || (known.severity === 'warning' && alarm.severity === 'error');
  await transactor.run(async (tx) => {
    if (isWorse) await alarms.raise(tx, alarm);
    else await alarms.restate(tx, alarm);
  });
}
