import type { IdentityHealth, WriterRole } from '#libs/contracts';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';

/** A protected server as its clients see it: its alias addresses and the services behind them. */
export interface Identity {
  /** The id of the identity's writer role. It survives a change of the name or of the regular. */
  readonly roleId: string;
  readonly name: string;
  /** The identity's regular (primary) node. */
  readonly nodeId: string;
  readonly addresses: readonly NetworkAddress[];
  readonly services: readonly string[];
  readonly priority: number;
  /** Names from the nodes' catalogues. Absent, like `syncMinutes`, if no data is copied. */
  readonly directories?: readonly string[];
  readonly syncMinutes?: number;
  /** The name of the store that the identity's nodes mount for its services. */
  readonly store?: string;
  /** Absent if the identity has no health checks. Secrets are encrypted. */
  readonly health?: IdentityHealth;
}

export interface GroupSpec extends Pick<
  WriterRole,
  'fallback' | 'stableSeconds' | 'minimumHoldSeconds' | 'isPreloaded'
> {
  readonly description: string;
  readonly identities: readonly Identity[];
  readonly standbyIds: readonly string[];
  readonly spreadsOverSurvivors: boolean;
}

export interface Group {
  readonly id: string;
  readonly name: string;
  readonly spec: GroupSpec;
}

export const DEFAULT_PRIORITY = 100;
export const DEFAULT_SPEC: GroupSpec = {
  description: '',
  identities: [],
  standbyIds: [],
  fallback: 'manual',
  stableSeconds: 60,
  minimumHoldSeconds: 300,
  isPreloaded: false,
  spreadsOverSurvivors: false,
};

export const nodesOf = ({ identities, standbyIds }: GroupSpec): string[] => [
  ...identities.map(({ nodeId }) => nodeId),
  ...standbyIds,
];

/**
 * Lists the nodes that may take over an identity, best first. The survivors are listed in a different order for each
 * identity, so that the identities of several failed nodes do not all move to the same survivor.
 */
export function substitutesOf(
  { identities, standbyIds, spreadsOverSurvivors }: GroupSpec,
  identity: Identity,
): string[] {
  const place = identities.indexOf(identity);
  const survivors = spreadsOverSurvivors ? [...identities.slice(place + 1), ...identities.slice(0, place)] : [];
  return [...standbyIds, ...survivors.map(({ nodeId }) => nodeId)];
}

export const candidatesOf = (spec: GroupSpec, identity: Identity): string[] => [
  identity.nodeId,
  ...substitutesOf(spec, identity),
];
