import type { NewAlarm } from './alarm.js';
import { raiseOrUpdateAlarm } from './raise-or-update-alarm.js';

/** Raises the wanted alarms, and clears the others with this code, except for the subjects whose state is not known. */
export async function keepAlarms(
  parts: Parameters<typeof raiseOrUpdateAlarm>[0],
  code: NewAlarm['code'],
  wanted: readonly NewAlarm[],
  unknownIds: readonly string[] = [],
): Promise<void> {
  const { alarms, transactor } = parts;
  const raised = await alarms.raised(code);
  for (const alarm of wanted) await raiseOrUpdateAlarm(parts, alarm, raised.get(alarm.subject.id));
  const kept = new Set([...wanted.map(({ subject }) => subject.id), ...unknownIds]);
  for (const id of raised.keys()) if (!kept.has(id)) await transactor.run((tx) => alarms.clear(tx, code, id));
}
