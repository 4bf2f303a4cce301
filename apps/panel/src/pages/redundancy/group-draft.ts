import type { Schemas } from '#libs/api-client/browser';
import { wordsIn } from '../../ui/typed.js';

export type IdentityTextField = Exclude<keyof Schemas['IdentityView'], 'health'>;

export interface IdentityDraft extends Readonly<Record<IdentityTextField, string>> {
  readonly health: Schemas['IdentityHealthSpec'];
  readonly warmUpSeconds: string;
}

/** The form state of a redundancy group. */
export interface GroupDraft extends Pick<
  Schemas['RedundancyGroupSpecView'],
  'description' | 'fallback' | 'isPreloaded' | 'spreadsOverSurvivors'
> {
  readonly name: string;
  readonly identities: readonly IdentityDraft[];
  readonly standbyIds: readonly string[];
  readonly stableSeconds: string;
  readonly minimumHoldSeconds: string;
}

export const NEW_IDENTITY: IdentityDraft = {
  name: '',
  nodeId: '',
  addresses: '',
  services: '',
  directories: '',
  syncMinutes: '',
  store: '',
  priority: '100',
  health: { checks: [] },
  warmUpSeconds: '30',
};
export const NEW_GROUP: GroupDraft = {
  name: '',
  description: '',
  identities: [NEW_IDENTITY],
  standbyIds: [],
  fallback: 'manual',
  stableSeconds: '60',
  minimumHoldSeconds: '300',
  isPreloaded: false,
  spreadsOverSurvivors: false,
};

export const draftOf = ({ name, spec }: Schemas['RedundancyGroupView']): GroupDraft => ({
  ...spec,
  name,
  identities: spec.identities.map((one) => ({
    ...one,
    addresses: one.addresses.join(', '),
    services: one.services.join(', '),
    directories: one.directories?.join(', ') ?? '',
    syncMinutes: String(one.syncMinutes ?? ''),
    store: one.store ?? '',
    priority: String(one.priority),
    health: one.health ?? NEW_IDENTITY.health,
    warmUpSeconds: one.health === undefined ? NEW_IDENTITY.warmUpSeconds : String(one.health.warmUpMs / 1000),
  })),
  stableSeconds: String(spec.stableSeconds),
  minimumHoldSeconds: String(spec.minimumHoldSeconds),
});

export const isComplete = ({ name, identities }: GroupDraft): boolean =>
  [name, ...identities.flatMap((one) => [one.name, one.nodeId, one.addresses])].every((text) => text.trim() !== '');

/** Finds an alias that is still an address of its regular node. That node needs a new address. */
export function findOwnAlias(
  { identities }: GroupDraft,
  nodes: readonly Pick<Schemas['NodeView'], 'id' | 'name' | 'spec'>[],
): { nodeName: string; address: string } | undefined {
  for (const { nodeId, addresses } of identities) {
    const aliases = new Set(wordsIn(addresses).map((text) => text.toLowerCase().replace(/\/\d+$/, '')));
    const node = nodes.find(({ id }) => id === nodeId);
    const own = node?.spec.addresses.find(({ address }) => aliases.has(address));
    if (node !== undefined && own !== undefined) return { nodeName: node.name, address: own.address };
  }
  return undefined;
}

function buildHealth({ health, warmUpSeconds }: IdentityDraft): Pick<Schemas['IdentityInput'], 'health'> {
  if (health.checks.length === 0) return {};
  const { warmUpMs: _saved, ...settings } = health;
  const warmUp = warmUpSeconds === '' ? {} : { warmUpMs: Math.round(Number(warmUpSeconds) * 1000) };
  return { health: { ...settings, ...warmUp } };
}

/**
 * Builds the request body. An empty number field is left out instead of being sent as 0, because 0 would mean the
 * highest priority or no hold time.
 */
export const bodyOf = ({
  name,
  stableSeconds,
  minimumHoldSeconds,
  ...draft
}: GroupDraft): Schemas['CreateRedundancyGroup'] => ({
  name: name.trim(),
  spec: {
    ...draft,
    identities: draft.identities.map((one) => ({
      name: one.name.trim(),
      nodeId: one.nodeId,
      addresses: wordsIn(one.addresses),
      services: wordsIn(one.services),
      ...(one.directories.trim() === '' ? {} : { directories: wordsIn(one.directories) }),
      ...(one.directories.trim() === '' || one.syncMinutes === '' ? {} : { syncMinutes: Number(one.syncMinutes) }),
      ...(one.store === '' ? {} : { store: one.store }),
      ...(one.priority === '' ? {} : { priority: Number(one.priority) }),
      ...buildHealth(one),
    })),
    standbyIds: [...draft.standbyIds],
    ...(stableSeconds === '' ? {} : { stableSeconds: Number(stableSeconds) }),
    ...(minimumHoldSeconds === '' ? {} : { minimumHoldSeconds: Number(minimumHoldSeconds) }),
  },
});
