import { SYNC_MINUTES } from '#libs/contracts';
import { canonicalAddress, familyOf, hostPrefixLength, splitPrefix } from '#libs/domain';
import type { NetworkAddress, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import type { IdentityInput, RedundancyGroupSpecPatch } from './group.dto.js';
import { DEFAULT_PRIORITY, type GroupSpec, type Identity } from './group.js';
import { networkOf } from './networks.js';

/** Builds the complete spec by applying the submitted fields to the current spec. */
export function completeSpec(
  written: RedundancyGroupSpecPatch,
  present: GroupSpec,
  machines: readonly ViewedMachine[],
  newRoleId: () => string,
): GroupSpec {
  const identities = written.identities?.map((input, _place, all): Identity => {
    const own = machines.find(({ id }) => id === input.nodeId)?.addresses ?? [];
    return {
      roleId: formerOf(input, all, present.identities)?.roleId ?? newRoleId(),
      name: input.name,
      nodeId: input.nodeId,
      addresses: input.addresses.map((text) => aliasOf(text, own)),
      services: input.services ?? [],
      priority: input.priority ?? DEFAULT_PRIORITY,
      ...(input.store === undefined ? {} : { store: input.store }),
      ...((input.directories ?? []).length === 0
        ? {}
        : { directories: input.directories ?? [], syncMinutes: input.syncMinutes ?? SYNC_MINUTES.usual }),
    };
  });
  return {
    description: written.description ?? present.description,
    identities: identities ?? present.identities,
    standbyIds: written.standbyIds ?? present.standbyIds,
    fallback: written.fallback ?? present.fallback,
    stableSeconds: written.stableSeconds ?? present.stableSeconds,
    minimumHoldSeconds: written.minimumHoldSeconds ?? present.minimumHoldSeconds,
    isPreloaded: written.isPreloaded ?? present.isPreloaded,
    spreadsOverSurvivors: written.spreadsOverSurvivors ?? present.spreadsOverSurvivors,
  };
}

/**
 * Finds the existing identity that an input refers to. That is the identity with the same name or, if the identity is
 * being renamed, the identity with the same regular node.
 */
const formerOf = (
  input: IdentityInput,
  all: readonly IdentityInput[],
  present: readonly Identity[],
): Identity | undefined =>
  present.find(({ name }) => name === input.name) ??
  present.find(({ name, nodeId }) => nodeId === input.nodeId && all.every((other) => other.name !== name));

function aliasOf(text: string, own: readonly NetworkAddress[]): NetworkAddress {
  const written = splitPrefix(text);
  const address = canonicalAddress(written.address);
  const prefixLength = written.prefixLength ?? networkOf(address, own)?.prefixLength;
  return { address, prefixLength: prefixLength ?? hostPrefixLength(familyOf(address)) };
}
