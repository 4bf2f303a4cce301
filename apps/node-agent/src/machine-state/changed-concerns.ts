import { isDeepStrictEqual } from 'node:util';
import type { MachineState } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { formatKey } from '#libs/ipvs';
import type { Failure, PartWarning } from './part.js';

/** The entry in `concerns` for a failure that affects the director's settings. */
export const DIRECTOR_SETTINGS = 'director-settings';

type Things = ReadonlyMap<string, unknown>;

/** Indexes everything that a document requests by the names that failures use in `concerns`. */
function thingsIn(document: MachineState | null): Things {
  const services = document?.director?.virtualServices ?? [];
  const preparations = new Map<string, unknown[]>();
  for (const one of document?.realServer ?? []) {
    const address = canonicalAddress('virtualIp' in one ? one.virtualIp : one.address);
    preparations.set(address, [...(preparations.get(address) ?? []), one]);
  }
  for (const one of document?.addresses ?? []) {
    const address = canonicalAddress(one.address);
    preparations.set(address, [...(preparations.get(address) ?? []), one]);
  }
  return new Map<string, unknown>([
    ...services.flatMap((service) => [[service.id, service] as const, [formatKey(service.key), service] as const]),
    ...preparations,
    ...(document?.sections?.sites?.served ?? []).map((site) => [site.id, site] as const),
    ...(document?.sections?.databaseServers ?? []).flatMap((server) =>
      [server, ...server.databases, ...server.users].map((one) => [one.id, one] as const),
    ),
    [DIRECTOR_SETTINGS, document?.director?.settings],
  ]);
}

/** If the same document is sent again, it is unknown how much of it was applied, so all of it counts as changed. */
const isSentAgain = (before: MachineState | null, after: MachineState): boolean =>
  before?.revision === after.revision && before.epoch === after.epoch;

/** Returns the warnings about settings that the new document changed. */
export function selectWarnings(
  warnings: readonly PartWarning[],
  before: MachineState | null,
  after: MachineState,
): PartWarning[] {
  if (isSentAgain(before, after)) return [...warnings];
  const [former, present] = [before?.sections ?? {}, after.sections ?? {}];
  return warnings.filter(({ selectSettings }) => !isDeepStrictEqual(selectSettings(former), selectSettings(present)));
}

/** Returns a test for whether a failure affects something that the new document changed. */
export function affectsChanges(before: MachineState | null, after: MachineState): (failure: Failure) => boolean {
  if (isSentAgain(before, after)) return () => true;
  const [former, present] = [thingsIn(before), thingsIn(after)];
  const isChanged = (name: string): boolean => !isDeepStrictEqual(former.get(name), present.get(name));
  return ({ concerns }) => concerns === undefined || concerns.some(isChanged);
}
