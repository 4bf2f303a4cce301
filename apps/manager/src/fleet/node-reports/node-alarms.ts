import type { NewAlarm } from '../../records/alarms/alarm.js';
import type { ReportingNode } from './reports.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';

/** Keeps the alarm with this code raised for exactly those nodes for which `toAlarm` returns one. */
export async function keepNodeAlarms<Node extends ReportingNode>(
  parts: Parameters<typeof keepAlarms>[0],
  code: NewAlarm['code'],
  nodes: readonly Node[],
  toAlarm: (node: Node) => NewAlarm | null,
): Promise<void> {
  const wanted = nodes.flatMap((node) => toAlarm(node) ?? []);
  // The alarm of a silent node stays as it is, because nothing says that its fault is gone.
  const silentIds = nodes.filter(({ report }) => report === null).map(({ id }) => id);
  await keepAlarms(parts, code, wanted, silentIds);
}
