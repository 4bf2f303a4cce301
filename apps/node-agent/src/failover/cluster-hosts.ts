import type { FailoverSection, MachineState } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import type { NetworkPort } from '#libs/host';

/** Documentation addresses (RFC 5737, RFC 3849), used only to find the default gateway. */
export const ELSEWHERE = { ipv4: '192.0.2.1', ipv6: '2001:db8::1' };

/** Returns the default gateway for the family of `ownAddress`, or an empty list if there is none. */
export async function listGateways(network: Pick<NetworkPort, 'routeTo'>, ownAddress: string): Promise<string[]> {
  const route = await network.routeTo(ELSEWHERE[familyOf(ownAddress)]).catch(() => null);
  return typeof route?.via === 'string' ? [route.via] : [];
}

export const listOtherDirectors = ({ groups }: FailoverSection): string[] => [
  ...new Set(groups.flatMap(({ others }) => others.map(({ address }) => address))),
];

/** Lists the voters and real servers that are neither this director nor another one. */
export function listThirdNodes(document: MachineState, section: FailoverSection, own: ReadonlySet<string>): string[] {
  const names = new Set(section.groups.flatMap(({ others }) => others.map(({ name }) => name)));
  const votingDirectors = (document.sections?.arbiter?.voters ?? []).filter(({ name }) => names.has(name));
  const directors = new Set([...listOtherDirectors(section), ...votingDirectors.flatMap(({ addresses }) => addresses)]);
  return listClusterHosts(document).filter((address) => !own.has(address) && !directors.has(address));
}

export const listRealServers = ({ director }: MachineState): string[] =>
  (director?.virtualServices ?? []).flatMap(({ realServers }) => realServers.map(({ address }) => address));

/** Lists the addresses of the voters, and then those of the real servers. Directors can be among them. */
export function listClusterHosts(document: MachineState): string[] {
  const voters = (document.sections?.arbiter?.voters ?? []).flatMap(({ addresses }) => addresses);
  return [...new Set([...voters, ...listRealServers(document)])];
}

/** Lists one NFS server address for each store that this node mounts and that a node of the cluster hosts. */
export const listStoreServers = ({ sections }: MachineState, ownAddress: string): string[] =>
  (sections?.mounts ?? []).flatMap(({ source }) => {
    if (source.kind === 'own') return [ownAddress];
    return source.fsid === null ? [] : source.servers.slice(0, 1);
  });
