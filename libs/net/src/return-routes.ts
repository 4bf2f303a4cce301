import { canonicalAddress, familyOf } from '#libs/domain';
import {
  MAIN_RULE_PRIORITY,
  MAIN_TABLE,
  OUR_TABLES,
  RULE_PRIORITY,
  type DesiredNetwork,
  type PolicyRoute,
  type PolicyRule,
} from './network.js';

const TABLES = OUR_TABLES.last - OUR_TABLES.first + 1;

/** FNV-1a, 32 bit. */
function hashOf(text: string): number {
  return Array.from(text).reduce(
    (hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) >>> 0,
    0x811c9dc5,
  );
}

/**
 * Assigns a routing table to each director address. The number is a hash of the address, so it stays stable when other
 * directors are added.
 */
function tablesFor(directors: readonly string[]): Map<string, number> {
  const taken = new Map<string, number>();
  const used = new Set<number>();
  for (const director of directors.slice(0, TABLES)) {
    let offset = hashOf(director) % TABLES;
    while (used.has(offset)) offset = (offset + 1) % TABLES;
    used.add(offset);
    taken.set(director, OUR_TABLES.first + offset);
  }
  return taken;
}

export function ruleText(rule: PolicyRule): string {
  const to = rule.to === undefined ? '' : ` ${rule.to.address} ${rule.to.port}`;
  return `${rule.family} ${rule.priority} ${rule.from} ${rule.protocol ?? 'any'} ${rule.port} ${rule.table}${to}`;
}

/**
 * Keeps traffic to and from the manager in the main routing table. If all traffic of an address went through a director
 * and that director failed, the manager could not switch the node to another director.
 */
function waysToManager(from: string, manager: NonNullable<DesiredNetwork['manager']>): PolicyRule[] {
  const family = familyOf(from);
  const rule = { family, priority: MAIN_RULE_PRIORITY, from, protocol: 'tcp', port: 0, table: MAIN_TABLE } as const;
  return [
    { ...rule, port: manager.agentPort },
    ...manager.endpoints
      .map(({ address, port }) => ({ address: canonicalAddress(address), port }))
      .filter(({ address }) => familyOf(address) === family)
      .map((to) => ({ ...rule, to })),
  ];
}

/**
 * Routes the replies of masqueraded services through the director that rewrote the request, wherever the client is
 * (ip-rule(8), ip-route(8)).
 */
export function returnRoutes(
  desired: DesiredNetwork,
  deviceTowards: (address: string) => string,
): { routes: PolicyRoute[]; rules: PolicyRule[] } {
  const preparations = desired.realServer.filter((one) => one.method === 'masquerading');
  const directors = [...new Set(preparations.map(({ directorIp }) => canonicalAddress(directorIp)))].sort();
  const tables = tablesFor(directors);
  const rules = new Map<string, PolicyRule>();
  const add = (rule: PolicyRule): unknown => rules.set(ruleText(rule), rule);
  for (const { address, port, protocol, directorIp, checkedBy = [] } of preparations) {
    const table = tables.get(canonicalAddress(directorIp));
    if (table === undefined) continue;
    const from = canonicalAddress(address);
    if (port === 0 && desired.manager !== undefined) waysToManager(from, desired.manager).forEach(add);
    const replies = { family: familyOf(from), from, protocol, port };
    for (const checker of checkedBy.map(canonicalAddress))
      add({ ...replies, priority: MAIN_RULE_PRIORITY, table: MAIN_TABLE, to: { address: checker, port: 0 } });
    add({ ...replies, priority: RULE_PRIORITY, table });
  }
  return {
    routes: [...tables].map(([via, table]) => ({ family: familyOf(via), table, via, device: deviceTowards(via) })),
    rules: [...rules.values()],
  };
}
