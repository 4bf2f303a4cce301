import type { UploadProtocol } from '#libs/contracts';
import { combineConditions, type ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import { judgeSilence, type ReportingNode } from '../../fleet/node-reports/reports.js';

/** Judges the servers of these protocols on all app servers. Only a fresh report can make them `up`. */
export function judgeUploadServers(
  machines: readonly ReportingNode[],
  protocols: readonly UploadProtocol[],
): ServerCondition {
  const nodes = machines.filter(({ roles }) => roles.includes('app-server'));
  if (nodes.length === 0) return { state: 'down', reason: 'No node has the role app-server.' };
  const conditions = nodes.flatMap((node) => protocols.map((protocol) => judgeServer(node, protocol)));
  return combineConditions(conditions, 'Every app server accepts logins.');
}

function judgeServer(node: ReportingNode, protocol: UploadProtocol): ServerCondition {
  const { name, report } = node;
  const title = protocol.toUpperCase();
  if (report === null) return judgeSilence(node);
  const server = report.uploadServers?.find((one) => one.protocol === protocol);
  if (server === undefined) return { state: 'unknown', reason: `${name} has not started its ${title} server yet.` };
  return server.fault === null
    ? { state: 'up', reason: '' }
    : { state: 'down', reason: `No ${title} on ${name}: ${server.fault}` };
}
