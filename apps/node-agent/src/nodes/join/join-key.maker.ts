import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { JOIN_KEY_VERSION, formatJoinKey } from '#libs/join-key';
import { DomainError } from '#libs/errors';
import { deviceOfLabel, isTunnelDevice } from '#libs/net';
import { fingerprintOf } from '#libs/pki';
import type { IdentityStore } from '../../identity/identity.store.js';
import type { Clock } from '../../shared/clock.js';
import type { JoinOfferStore } from './join-offer.store.js';

export interface OfferedKey {
  readonly key: string;
  readonly expiresAt: string;
}

export interface JoinKeyMakerOptions {
  readonly identity: IdentityStore;
  readonly offers: JoinOfferStore;
  readonly hostname: string;
  /** The host's addresses, best first. If empty, those of the interfaces are used. */
  readonly addresses: readonly string[];
  readonly port: number;
  readonly clock: Clock;
}

/** Creates the join key that an admin copies to the manager. Earlier keys become invalid unless `isBeside` is set. */
export class JoinKeyMaker {
  constructor(private readonly options: JoinKeyMakerOptions) {}

  async make(isBeside = false): Promise<OfferedKey> {
    const { identity, offers, hostname, port, clock } = this.options;
    const addresses = this.options.addresses.length > 0 ? this.options.addresses : interfaceAddresses();
    if (addresses.length === 0) {
      throw new DomainError('unavailable', 'This host has no address that a manager could reach', {
        hint: 'Configure a network interface, or set DIRECTORATE_AGENT_ADDRESSES.',
      });
    }
    const { certificatePem } = await offers.certificate();
    const { secret, expiresAt } = await offers.create(clock.now(), isBeside);
    const key = formatJoinKey({
      version: JOIN_KEY_VERSION,
      nodeId: identity.get().nodeId,
      hostname,
      addresses: addresses.slice(0, 64),
      port,
      fingerprint: fingerprintOf(certificatePem),
      secret,
      expiresAt,
      clusterId: identity.member()?.clusterId ?? null,
    });
    return { key, expiresAt };
  }
}

/** Addresses of the interfaces that are up, IPv4 first, without loopback, link-local and tunnel addresses. */
export function interfaceAddresses(): string[] {
  const all = Object.entries(networkInterfaces()).flatMap(([device, entries]) =>
    isTunnelDevice(deviceOfLabel(device)) ? [] : (entries ?? []),
  );
  return all
    .filter((entry) => !entry.internal && !/^(169\.254\.|fe80:)/i.test(entry.address))
    .map((entry) => entry.address)
    .sort((one, other) => isIP(one) - isIP(other));
}
