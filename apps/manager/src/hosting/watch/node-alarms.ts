import type { NewAlarm } from '../../records/alarms/alarm.js';
import type { ReportingNode } from '../reports.js';
import { raiseOrUpdateAlarm } from './raise-or-update-alarm.js';

/** Keeps the alarm with this code raised for exactly those nodes for which `toAlarm` returns one. */
export async function keepNodeAlarms<Node extends ReportingNode>(
  parts: Parameters<typeof raiseOrUpdateAlarm>[0],
  code: NewAlarm['code'],
  nodes: readonly Node[],
  toAlarm: (node: Node) => NewAlarm | null,
): Promise<void> {
  const { alarms, transactor } = parts;
  const raised = await alarms.raised(code);
  // The alarm of a silent node stays as it is, because nothing says that its fault is gone.
  const kept = new Set(nodes.filter(({ report }) => report === null).map(({ id }) => id));
  for (const node of nodes) {
    const alarm = toAlarm(node);
    if (alarm === null) continue;
    kept.add(node.id);
    await raiseOrUpdateAlarm(parts, alarm, raised.get(node.id));
  }
  for (const nodeId of raised.keys()) {
    if (!kept.has(nodeId)) await transactor.run((tx) => alarms.clear(tx, code, nodeId));
  }
}
