import type { ScenarioMember } from '../../support/machines.js';
import { eventually, expect, type Measure, sleep } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { type DirectorPair, SERVERS, VIRTUAL_IPS } from './director-pair.js';

/** keepalived repeats its announcement five seconds after it has taken the addresses. */
const ANNOUNCED_MS = 7000;
const LIMIT_MS = 20_000;
const HOOKS = {
  'to and from': ['input', 'output'],
  from: ['input'],
  to: ['output'],
} as const;

/** Whether the client, which plays the router, has the director's MAC for both families. */
async function getsClients(pair: DirectorPair, director: ScenarioMember): Promise<boolean> {
  const mac = (await pair.run(director, 'cat /sys/class/net/eth0/address')).trim();
  const { stdout } = await pair.cluster.client.exec(['ip', 'neigh', 'show', 'dev', 'eth0']);
  return [VIRTUAL_IPS.ipv4, VIRTUAL_IPS.ipv6].every((address) => stdout.includes(`${address} lladdr ${mac}`));
}

async function proveIsolation(
  pair: DirectorPair,
  isolated: ScenarioMember,
  hooks: readonly ('input' | 'output')[],
): Promise<void> {
  const other = pair.otherThan(isolated);
  const chains = hooks.map((hook) => {
    const field = hook === 'input' ? 'saddr' : 'daddr';
    const rules = [other, ...SERVERS].map(({ ipv4, ipv6 }) => `ip ${field} ${ipv4} drop; ip6 ${field} ${ipv6} drop;`);
    return `chain ${hook} { type filter hook ${hook} priority 0; ${rules.join(' ')} };`;
  });
  await pair.proveBothFamilies();
  await pair.run(isolated, `nft 'table inet mishap { ${chains.join(' ')} }'`);
  try {
    await sleep(ANNOUNCED_MS);
    await eventually(`the client to use ${other.name}`, LIMIT_MS, () => getsClients(pair, other));
    await pair.proveBothFamilies();
  } finally {
    await pair.run(isolated, 'nft delete table inet mishap');
  }
  const holder = await pair.untilProtected();
  expect(await getsClients(pair, holder), `After the repair, the client does not use ${holder.name}.`);
}

export const isolatedDirector: Scenario<DirectorPair> = {
  name: 'isolated-director',
  about: 'a firewall cuts a director off from the nodes but not from the clients: the other director serves them',
  async run(pair, measure: Measure) {
    for (const [direction, hooks] of Object.entries(HOOKS)) {
      for (const part of ['standby', 'active']) {
        const holder = await pair.untilProtected();
        const isolated = part === 'active' ? holder : pair.otherThan(holder);
        await proveIsolation(pair, isolated, hooks);
        measure(`the ${part} ${isolated.name} drops packets ${direction} the nodes: the client is served`);
      }
    }
  },
};
