import type { Schemas } from '#libs/api-client';
import { eventually, expect, waitUnless } from '../../../../lab/src/checks/expect.js';
import type { ScenarioCluster } from '../../support/cluster.js';
import { member, type ScenarioMember } from '../../support/machines.js';
import { macOf } from '../../support/traffic.js';

const servingDirector = (name: string, host: number): ScenarioMember => ({
  ...member(name, host, 'director', 'guest'),
  roles: ['director', 'app-server'],
});
export const FIRST = servingDirector('director', 20);
export const SECOND = servingDirector('director-2', 21);
export const READY_MS = 180_000;
export const POLL_MS = 1000;

export const otherThan = (director: ScenarioMember): ScenarioMember => (director === FIRST ? SECOND : FIRST);

/** Two directors that are also the only real servers. The client plays the router. */
export class ServingDirectors {
  constructor(
    readonly cluster: ScenarioCluster,
    private readonly addresses: readonly string[],
  ) {}

  async run({ name }: { readonly name: string }, script: string): Promise<string> {
    const { exitCode, stdout, stderr } = await this.cluster.lab.machine(name).exec(['sh', '-ec', script]);
    expect(exitCode === 0, `${script}: ${stderr}`);
    return stdout;
  }

  /** Sends the client's packets to this director, whoever announces the addresses. */
  async routeTo(director: ScenarioMember): Promise<void> {
    const mac = await macOf(this.cluster, director.name);
    const lines = this.addresses.map((address) => `ip neigh replace ${address} lladdr ${mac} dev eth0`);
    await this.run(this.cluster.client, lines.join('\n'));
  }

  /** Counts the packets that IPVS has handled. Unlike the totals, the counters of each CPU are never out of date. */
  async countBalanced(director: ScenarioMember): Promise<number> {
    const text = await this.run(director, 'cat /proc/net/ip_vs_stats_percpu');
    const rows = text.slice(0, text.indexOf('~')).matchAll(/^ *[\dA-F]+ +[\dA-F]+ +([\dA-F]+) /gm);
    return [...rows].reduce((sum, [, packets = '']) => sum + Number.parseInt(packets, 16), 0);
  }

  async untilHeldBy(director: ScenarioMember): Promise<void> {
    const holds = async (): Promise<boolean> => {
      const listing = await this.run(director, 'ip -o addr show dev eth0');
      return this.addresses.every((address) => listing.includes(` ${address}/`));
    };
    await eventually(`${director.name} to hold the addresses`, READY_MS, holds, POLL_MS);
  }

  /** Returns the holder once the other director could take over. */
  async untilProtected(): Promise<ScenarioMember> {
    const findHolder = async (): Promise<ScenarioMember> => {
      const directors = (await this.cluster.api.get<Schemas['FailoverView']>('/failover')).groups[0]?.directors ?? [];
      const holders = directors.filter(({ isCarrier }) => isCarrier);
      const areReady = directors.every(({ isReady, isInSync }) => isReady && isInSync !== false);
      waitUnless(holders.length === 1 && areReady, JSON.stringify(directors));
      return holders[0]?.name === FIRST.name ? FIRST : SECOND;
    };
    return (await eventually('a director that would take over', READY_MS, findHolder, POLL_MS)).value;
  }

  /** Makes both directors drop the incoming packets that match. */
  async block(match: string): Promise<void> {
    const table = `table inet mishap { chain input { type filter hook input priority 0; ${match} drop; }; }`;
    for (const director of [FIRST, SECOND]) await this.run(director, `nft '${table}'`);
  }
}
