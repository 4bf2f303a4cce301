import { isDeepStrictEqual } from 'node:util';
import type { PoolPolicy, ServiceHealth } from '#libs/contracts';
import {
  formatPorts,
  parsePorts,
  type Persistence,
  type Scheduler,
  type SchedulerFlag,
  canonicalAddress,
  familyOf,
} from '#libs/domain';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { PolicyEntity } from '../model/policy.entity.js';
import { addressesOf, placeFaults } from './packets/packet-rules.js';
import { defaultHealth, defaultPool, persistenceOf } from './service-defaults.js';
import type { PolicyField, VirtualServiceSpec, VirtualServiceSpecPatch } from './virtual-service.dto.js';
import { kindOf, POLICY_FIELDS } from './virtual-service.dto.js';
import { type NameColumns, namedService } from '../../fleet/machine-documents/virtual-service-key.js';
import type { VirtualServiceEntity } from './virtual-service.entity.js';

export type ServiceDraft = Omit<VirtualServiceEntity, 'id' | 'revision' | 'createdAt' | 'updatedAt'>;

type Identity = Pick<ServiceDraft, keyof NameColumns>;

/** The settings that a service can inherit from a policy. */
type PolicySettings = Pick<
  PolicyEntity,
  'scheduler' | 'schedulerFlags' | 'persistence' | 'health' | 'pool' | 'forwardingMethod'
>;

/** The settings that a service defines itself. Undefined fields are inherited from the policy. */
export interface OwnSettings {
  readonly scheduler?: Scheduler | undefined;
  readonly schedulerFlags?: SchedulerFlag[] | undefined;
  readonly persistence?: Persistence | null | undefined;
  readonly health?: ServiceHealth | undefined;
  readonly pool?: PoolPolicy | undefined;
}

const NO_PLACE = { protocol: null, address: null, port: null, addresses: null, ports: null } as const;

/** Builds the fields that identify a service. `allotted` is the firewall mark of a `ports` service. */
export function identityOf(spec: VirtualServiceSpec, allotted: string | null): Identity {
  if (spec.kind === 'firewall-mark') {
    const firewallMark = String(spec.mark ?? 0);
    return { ...NO_PLACE, kind: spec.kind, family: spec.family ?? 'ipv4', firewallMark };
  }
  if (kindOf(spec) === 'ports') {
    const addresses = addressesOf(spec);
    const [address = ''] = addresses;
    const ports = canonicalPorts(spec.ports ?? []);
    const family = familyOf(address);
    return { ...NO_PLACE, kind: 'ports', family, address, addresses, ports, firewallMark: allotted };
  }
  const address = canonicalAddress(spec.address ?? '');
  const { protocol = 'tcp', port = 0 } = spec;
  return { ...NO_PLACE, kind: 'address', family: familyOf(address), protocol, address, port, firewallMark: null };
}

/** Normalises ports, so that `tcp/080` and `tcp/80-80` both become `tcp/80`. */
const canonicalPorts = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => parsePorts(text) ?? []).map(formatPorts);

/**
 * Applies the addresses and ports of a patch to a `ports` service, and returns whether they changed. The firewall mark
 * stays the same, so connections and persistence survive.
 */
export function movePlace(service: VirtualServiceEntity, spec: VirtualServiceSpecPatch): boolean {
  const { addresses, ports } = service;
  if (addresses === null || ports === null) return false;
  const isRepeated = spec.addresses === undefined && (spec.address ?? addresses[0]) === addresses[0];
  if (!isRepeated && spec.addresses === undefined && addresses.length > 1) {
    const hint = `Send the complete list as addresses. It is currently: ${addresses.join(', ')}.`;
    throw invalidInput([
      {
        pointer: '/spec/address',
        message: 'cannot be changed alone, because the service has several virtual IPs',
        hint,
      },
    ]);
  }
  const named = {
    ...(spec.address === undefined ? {} : { address: spec.address }),
    ...(spec.addresses === undefined ? {} : { addresses: spec.addresses }),
  };
  const place = { ...(isRepeated ? { addresses } : named), ports: spec.ports ?? ports };
  const faults = placeFaults(place);
  if (faults.length > 0) throw invalidInput(faults);
  const next = { addresses: addressesOf(place), ports: canonicalPorts(place.ports) };
  if (isDeepStrictEqual(next, { addresses, ports })) return false;
  Object.assign(service, next, { address: next.addresses[0] });
  return true;
}

/** Computes the effective settings: the service's own, else the policy's, else the defaults for its kind. */
export function settledBy(
  policy: Omit<PolicySettings, 'forwardingMethod'>,
  own: OwnSettings,
  identity: Identity,
): Pick<ServiceDraft, 'scheduler' | 'schedulerFlags' | 'persistence' | 'health' | 'pool'> {
  // Flags belong to a scheduler, so a service that overrides the scheduler does not inherit the policy's flags.
  const isOwnScheduler = own.scheduler !== undefined;
  return {
    scheduler: own.scheduler ?? policy.scheduler,
    schedulerFlags: isOwnScheduler ? (own.schedulerFlags ?? []) : [...policy.schedulerFlags],
    persistence: own.persistence !== undefined ? own.persistence : persistenceOf(policy.persistence, identity.family),
    health: own.health ?? policy.health ?? defaultHealth(namedService(identity)),
    pool: own.pool ?? policy.pool ?? defaultPool(),
  };
}

/** Extracts the settings that a stored service defines itself. */
export function ownOf(
  service: VirtualServiceEntity,
  overrides: readonly PolicyField[] = service.overrides,
): OwnSettings {
  const has = (field: PolicyField): boolean => overrides.includes(field);
  const { scheduler, schedulerFlags, persistence, health, pool } = service;
  return {
    ...(has('scheduler') ? { scheduler, schedulerFlags } : {}),
    ...(has('persistence') ? { persistence } : {}),
    ...(has('health') ? { health } : {}),
    ...(has('pool') ? { pool } : {}),
  };
}

export const overridesOf = (own: OwnSettings): PolicyField[] =>
  POLICY_FIELDS.filter((field) => own[field] !== undefined);

/** Lists the fields of a patch that would change the identity of the service. */
export function changedIdentity(spec: VirtualServiceSpecPatch, service: VirtualServiceEntity): string[] {
  const present: Record<string, unknown> = {
    kind: service.kind,
    family: service.family,
    protocol: service.protocol,
    address: service.address,
    port: service.port,
    mark: service.kind === 'firewall-mark' ? Number(service.firewallMark) : null,
    addresses: null,
    ports: null,
  };
  const { kind, family, protocol, port, mark } = spec;
  const address = spec.address === undefined ? undefined : canonicalAddress(spec.address);
  const { addresses, ports } = spec;
  // A `ports` service may change its addresses and ports, because the kernel identifies it only by its mark.
  const place = service.kind === 'ports' ? {} : { address, addresses, ports };
  const wanted: Record<string, unknown> = { kind, family, protocol, port, mark, ...place };
  return Object.keys(present).filter((name) => wanted[name] !== undefined && wanted[name] !== present[name]);
}
