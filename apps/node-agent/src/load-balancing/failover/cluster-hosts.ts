import type { FailoverSection, MachineState } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import type { NetworkPort } from '#libs/host';

/** Documentation addresses (RFC 5737, RFC 3849), used only to find the default gateway. */
export const ELSEWHERE = { ipv4: '192.0.2.1', ipv6: '2001:db8::1' };
const SAMPLE_SIZE = 4;

/** Returns the default gateway for the family of `ownAddress`, or an empty list if there is none. */
export async function listGateways(network: Pick<NetworkPort, 'routeTo'>, ownAddress: string): Promise<string[]> {
  const route = await network.routeTo(ELSEWHERE[familyOf(ownAddress)]).catch(() => null);
  return typeof route?.via === 'string' ? [route.via] : [];
}

export const listOtherDirectors = ({ groups }: FailoverSection): string[] => [
  ...new Set(groups.flatMap(({ others }) => others.map(({ address }) => address))),
];

/** Returns a few voters and a few real servers that are neither this director nor another one. */
export function sampleThirdNodes(document: MachineState, section: FailoverSection, own: ReadonlySet<string>): string[] {
  const names = new Set(section.groups.flatMap(({ others }) => others.map(({ name }) => name)));
  const votingDirectors = (document.sections?.arbiter?.voters ?? []).filter(({ name }) => names.has(name));
  const directors = new Set([...listOtherDirectors(section), ...votingDirectors.flatMap(({ addresses }) => addresses)]);
  const sample = (addresses: readonly string[]): string[] =>
    [...new Set(addresses)].filter((address) => !own.has(address) && !directors.has(address)).slice(0, SAMPLE_SIZE);
  return [...new Set([...sample(listVoters(document)), ...sample(listRealServers(document))])];
}

export const listRealServers = ({ director }: MachineState): string[] =>
  (director?.virtualServices ?? []).flatMap(({ realServers }) => realServers.map(({ address }) => address));

export const listVoters = ({ sections }: MachineState): string[] =>
  (sections?.arbiter?.voters ?? []).flatMap(({ addresses }) => addresses);

/** Lists one address for each store that this node mounts by NFS. External NFS servers may drop pings, and are left out. */
export const listStoreServers = ({ sections }: MachineState): string[] =>
  (sections?.mounts ?? []).flatMap(({ source }) =>
    source.kind === 'nfs' && source.fsid !== null ? source.servers.slice(0, 1) : [],
  );
