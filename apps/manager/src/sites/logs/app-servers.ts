import type { Machine } from '../../fleet/machines/machine.js';
import type { Reports } from '../../fleet/node-reports/reports.js';

export interface AppServer {
  readonly machine: Machine;
  /** Why it is pointless to ask the node about logs or traffic. Null if it can be asked. */
  readonly obstacle: string | null;
}

/** Lists the app servers. One that has stopped reporting is not called, because the call would only time out. */
export function listAppServers(machines: readonly Machine[], reports: Reports): AppServer[] {
  return machines.flatMap((machine): AppServer[] => {
    const [node] = reports.readFor([machine]);
    if (node?.roles.includes('app-server') !== true) return [];
    return [{ machine, obstacle: node.report === null ? node.silence : null }];
  });
}
