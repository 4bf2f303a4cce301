import type { ManagerPairSection } from '#libs/contracts';
import type { ManagerPair } from '../../fleet/cluster/manager-pair.js';
import { withPrivateFirst } from '../../fleet/cluster/private-network.js';
import type { MachineSections, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import type { RoleDefinition } from '../sources/role-sources.js';

const PATHS_MAX = 16;

export function pairRoles(pair: ManagerPair | null): RoleDefinition[] {
  if (pair === null || pair.phase === 'ended') return [];
  const { id, address, prefixLength, fallback, stableSeconds } = pair;
  return [
    {
      id,
      name: 'manager',
      kind: 'manager',
      groupId: id,
      priority: 0,
      minimumHoldSeconds: 0,
      addresses: [{ address, prefixLength }],
      services: [],
      isPreloaded: false,
      fallback,
      stableSeconds,
      candidates: [
        { machineId: pair.primaryId, rank: 'regular' },
        { machineId: pair.secondaryId, rank: 'standby' },
      ],
    },
  ];
}

export function pairSections(
  pair: ManagerPair | null,
  { machines, privateIp }: SectionContext,
): Map<string, MachineSections> {
  if (pair === null) return new Map();
  const { id, phase, primaryId, secondaryId } = pair;
  const entry = (ownId: string, partner: ManagerPairSection['partner']): [string, MachineSections] => {
    const isFounder = phase === 'starting' && ownId === primaryId;
    return [ownId, { managerPair: { id, partner, isFounder, isEnding: phase === 'ending' } }];
  };
  if (phase === 'ended') return new Map([entry(primaryId, null)]);
  const partnerOf = (machineId: string): ManagerPairSection['partner'] => {
    const machine = machines.find((one) => one.id === machineId);
    const addresses = machine === undefined ? [] : withPrivateFirst(machine, privateIp).addresses;
    const own = addresses.map(({ address }) => address).filter((address) => address !== pair.address);
    return { machineId, name: machine?.name ?? 'gone', addresses: own.slice(0, PATHS_MAX) };
  };
  return new Map([entry(primaryId, partnerOf(secondaryId)), entry(secondaryId, partnerOf(primaryId))]);
}
