import { type DeviceAddress, planRoleAddresses, type RoleAddressPlan } from '#libs/net';
import type { RoleAddress } from '#libs/redundancy';
import { assignExpiringAddress } from '../network/expiring-address.js';
import type { NetworkPort } from '../network/network-port.js';

/** A lifetime is renewed when less than this share of `lifetimeMs` is left. */
const RENEW_AT_SHARE = 2 / 3;
const CHECKS_PER_LIFETIME = 15;
/** The kernel counts lifetimes in whole seconds, and a gate's time varies a little with each renewal of the lease. */
const ROUNDING_MS = 2000;

export interface CarriedAddressesOptions {
  readonly network: Pick<NetworkPort, 'observe' | 'apply' | 'announce' | 'readSetting'>;
  /** Returns the preferred device. */
  readonly device: () => string;
  /** Returns how much longer the gate of an address is open; 0 or less if it is closed. */
  readonly openForMs: (address: string) => number;
  /** Whether the rules that block closed addresses are in the kernel. */
  readonly isGateIntact: () => boolean;
  /** How long an address outlasts its open gate, or else its last renewal. */
  readonly lifetimeMs: number;
}

interface Placed extends DeviceAddress {
  readonly mac: string | null;
  readonly expiresMs: number;
}

/**
 * Keeps the addresses of roles on the right devices. They expire in the kernel unless this process renews them, so that
 * a firewall reload cannot expose them after the agent has gone. Calls of `reconcile` and `removeAllBut` must not
 * overlap.
 */
export class CarriedAddresses {
  /** Cached, because clients wait for the announcement and a fresh read starts two processes. */
  private readonly placed = new Map<string, Placed>();
  private isRenewing = false;
  private settled: {
    readonly addresses: readonly DeviceAddress[];
    readonly aim: string;
    readonly count: number;
  } | null = null;

  constructor(private readonly options: CarriedAddressesOptions) {}

  /** Assigns exactly the `carried` ones of the `guarded` addresses, and announces those that have a new MAC. */
  async reconcile(guarded: ReadonlySet<string>, carried: readonly RoleAddress[]): Promise<void> {
    const { network, device } = this.options;
    const observed = await network.observe([]);
    const aim = JSON.stringify([[...guarded], carried]);
    // This runs twice a second, and the network's cached reading stays the same object until something changes.
    const { settled } = this;
    if (settled?.addresses === observed.addresses && settled.aim === aim && settled.count === this.placed.size) return;
    this.settled = null;
    const plan = planRoleAddresses({ guarded, carried, device: device() }, observed);
    for (const address of this.placed.keys()) {
      if (!plan.keep.some((one) => one.address === address)) this.placed.delete(address);
    }
    await removeRoleAddresses(network, plan);
    const moved: string[] = [];
    for (const one of [...plan.keep, ...plan.add]) {
      const mac = observed.links.find(({ name }) => name === one.device)?.mac ?? null;
      const before = this.placed.get(one.address);
      if (before?.device === one.device && before.mac === mac) continue;
      this.assign({ ...one, mac });
      moved.push(one.address);
    }
    this.settled = { addresses: observed.addresses, aim, count: this.placed.size };
    // The holder repeats its announcements, so one that fails is no fault.
    await this.announce(moved).catch(() => undefined);
  }

  async removeAllBut(guarded: ReadonlySet<string>, kept: ReadonlySet<string>): Promise<void> {
    const { network, device } = this.options;
    const plan = planRoleAddresses({ guarded, carried: [], device: device() }, await network.observe([]));
    for (const address of this.placed.keys()) if (!kept.has(address)) this.placed.delete(address);
    await removeRoleAddresses(network, { ...plan, remove: plan.remove.filter(({ address }) => !kept.has(address)) });
  }

  /** Announces those of the addresses whose gate is open. */
  async announce(addresses: readonly string[]): Promise<void> {
    for (const address of addresses) {
      const placed = this.placed.get(address);
      if (placed !== undefined && this.options.openForMs(address) > 0) await this.options.network.announce(placed);
    }
  }

  private assign(address: Omit<Placed, 'expiresMs'>): void {
    const { openForMs, lifetimeMs } = this.options;
    const nowMs = performance.now();
    const seconds = Math.ceil((Math.max(0, openForMs(address.address)) + lifetimeMs) / 1000);
    assignExpiringAddress(address, seconds);
    this.placed.set(address.address, { ...address, expiresMs: nowMs + seconds * 1000 });
    if (!this.isRenewing) setInterval(() => this.renew(), lifetimeMs / CHECKS_PER_LIFETIME).unref();
    this.isRenewing = true;
  }

  /** Renews the lifetimes that are running out, and shortens those of addresses whose gate was closed early. */
  renew(): void {
    const { openForMs, isGateIntact, lifetimeMs } = this.options;
    const due = [...this.placed.values()].filter(({ address, expiresMs }) => {
      const spareMs = expiresMs - performance.now() - Math.max(0, openForMs(address));
      return spareMs < lifetimeMs * RENEW_AT_SHARE || spareMs > lifetimeMs + ROUNDING_MS;
    });
    if (due.length === 0) return;
    // A renewal also brings an expired address back, so a closed address needs its rules first.
    for (const one of isGateIntact() ? due : due.filter(({ address }) => openForMs(address) > 0)) {
      try {
        this.assign(one);
      } catch {
        // The next `reconcile` assigns the address again, and reports the error if it persists.
        this.placed.delete(one.address);
      }
    }
  }
}

/** Carries out the removals of a plan. */
export async function removeRoleAddresses(
  network: Pick<NetworkPort, 'apply' | 'readSetting'>,
  { promoteOn, remove }: RoleAddressPlan,
): Promise<void> {
  for (const device of promoteOn) {
    const name = `net.ipv4.conf.${device}.promote_secondaries`;
    if ((await network.readSetting(name)) !== '0') continue;
    const reason = "removing a role's address must not remove other addresses in its subnet";
    await network.apply({ kind: 'set-sysctl', name, value: '1', previous: '0', reason });
  }
  for (const address of remove)
    await network.apply({ kind: 'remove-address', address, reason: 'its role is not here' });
}
