import type { IpvsService } from '#libs/domain';
import { parseTable } from '#libs/ipvs';
import type { ScenarioCluster } from './cluster.js';
import { ALL_MEMBERS } from './machines.js';
import { eventually } from '../../../lab/src/checks/expect.js';

/**
 * Returns the service at this address as ipvsadm shows it on the director, or undefined if there is no such service.
 */
export async function kernelService(
  cluster: ScenarioCluster,
  address: string,
  port: number,
): Promise<IpvsService | undefined> {
  const table = parseTable(await cluster.ipvsadm('-Sn'));
  return table.find(({ key }) => key.kind === 'address' && key.address === address && key.port === port);
}

/** Returns each server's weight in the kernel, by machine name. Servers that are not in the table are omitted. */
export async function kernelWeights(
  cluster: ScenarioCluster,
  address: string,
  port: number,
): Promise<Readonly<Record<string, number>>> {
  const service = await kernelService(cluster, address, port);
  return Object.fromEntries(
    (service?.realServers ?? []).map((server) => {
      const member = ALL_MEMBERS.find(({ ipv4, ipv6 }) => server.address === ipv4 || server.address === ipv6);
      return [member?.name ?? server.address, server.config.weight];
    }),
  );
}

/** Waits until the kernel has these weights, and returns the elapsed milliseconds. */
export async function untilWeights(
  cluster: ScenarioCluster,
  address: string,
  port: number,
  what: string,
  limitMs: number,
  matches: (weights: Readonly<Record<string, number>>) => boolean,
): Promise<number> {
  let seen: Readonly<Record<string, number>> = {};
  const { ms } = await eventually(
    what,
    limitMs,
    async () => {
      seen = await kernelWeights(cluster, address, port);
      if (!matches(seen)) throw new Error(`the kernel has ${JSON.stringify(seen)}`);
      return true;
    },
    150,
  );
  return ms;
}
