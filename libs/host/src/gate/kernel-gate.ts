import { canonicalAddress } from '#libs/domain';
import { isRoleMacDevice } from '#libs/net';
import type { Gate, RoleAddress } from '#libs/redundancy';
import type { CommandRunner } from '../command/command-runner.js';
import { CarriedAddresses, type CarriedAddressesOptions } from './carried-addresses.js';
import {
  deadlineLines,
  type GateDevice,
  openLines,
  type PlacedMac,
  REMOVE_TABLES,
  shutLines,
  tableLines,
  TABLES,
  withoutDeadline,
} from './gate-rules.js';
import { VirtualMacDevices } from './virtual-mac-devices.js';
import { WatchedTables } from './watched-tables.js';

/**
 * If writing the rules takes longer than this, the gates would stay open too long, so their timeouts are written again.
 */
const LATE_MS = 100;
/** Addresses are renewed after a third of this time, so they survive a stall of the agent of ten seconds. */
const ADDRESS_LIFETIME_MS = 15_000;

const namesOf = (addresses: readonly RoleAddress[]): string[] =>
  addresses.map(({ address }) => canonicalAddress(address));

/**
 * Implements the gate as nftables tables. An address passes while it is in a set whose elements time
 * out. Needs Linux 5.16.
 */
export class KernelGate implements Gate {
  private readonly tables = new WatchedTables(TABLES, withoutDeadline);
  private guarded = new Set<string>();
  /**
   * The addresses to keep on the node's interfaces. Null until `carry` is called, so that addresses added by a previous
   * agent process are not removed.
   */
  private carried: readonly RoleAddress[] | null = null;
  private readonly addresses: CarriedAddresses;
  private devices: readonly GateDevice[] = [];
  private readonly macDevices: VirtualMacDevices;
  /** The argument of the last call of `guard`. Until the first, the devices of a previous agent process are kept. */
  private configured: readonly RoleAddress[] | null = null;
  private macs: readonly PlacedMac[] = [];
  private readonly openUntilMs = new Map<string, number>();
  private writtenAim = '';
  private last: Promise<unknown> = Promise.resolve();

  /** `device` returns the interface to prefer if several are in the network of an address. */
  constructor(
    private readonly network: CarriedAddressesOptions['network'],
    commands: CommandRunner,
    device: () => string,
    lifetimeMs = ADDRESS_LIFETIME_MS,
  ) {
    this.macDevices = new VirtualMacDevices(network, commands, device);
    this.addresses = new CarriedAddresses({
      network,
      device,
      lifetimeMs,
      openForMs: (address) => this.remainingMs(address),
      isGateIntact: () => this.tables.isIntact(),
    });
  }

  /**
   * Adopts the addresses that a previous agent process guarded. The next call of `guard` removes any of them that are
   * missing from its list.
   */
  inherit(addresses: readonly string[]): void {
    this.guarded = new Set(addresses);
  }

  isGuarded(address: string): boolean {
    return this.guarded.size > 0 && this.guarded.has(canonicalAddress(address));
  }

  /** Why an address lacks its virtual MAC, or null. */
  virtualMacFault(): string | null {
    return this.macDevices.fault;
  }

  opened(): string[] {
    return [...this.guarded].filter((address) => this.remainingMs(address) > 0);
  }

  guard(addresses: readonly RoleAddress[]): Promise<void> {
    return this.serialize(async () => {
      const wanted = new Set(namesOf(addresses));
      if (wanted.size === 0 && this.guarded.size === 0) return;
      // Remove the addresses while their rules still block them.
      await this.addresses.removeAllBut(this.guarded, wanted);
      for (const address of this.guarded) if (!wanted.has(address)) this.openUntilMs.delete(address);
      if (wanted.size === 0) this.tables.run(REMOVE_TABLES);
      this.guarded = wanted;
      this.configured = addresses;
      await this.keepTable();
    });
  }

  carry(addresses: readonly RoleAddress[]): Promise<void> {
    this.carried = addresses;
    return this.repair();
  }

  /** Restores rules and addresses that were removed, for example by a firewall reload, and guards new devices. */
  repair(): Promise<void> {
    return this.serialize(async () => {
      await this.keepTable();
      await this.keepAddresses();
      this.addresses.renew();
    });
  }

  /** Removes the addresses whose gate is closed, because no process will guard them after the agent has stopped. */
  withdraw(): Promise<void> {
    return this.serialize(async () => {
      if (this.guarded.size === 0) return;
      const opened = new Set(this.opened());
      this.carried = this.carried?.filter(({ address }) => opened.has(canonicalAddress(address))) ?? null;
      this.addresses.renew();
      await this.addresses.removeAllBut(this.guarded, opened);
    });
  }

  open(addresses: readonly RoleAddress[], forMs: number): void {
    const beganMs = performance.now();
    const names = namesOf(addresses).filter((address) => this.guarded.has(address));
    for (const address of names) this.openUntilMs.set(address, beganMs + forMs);
    try {
      this.writeTimes(names);
    } catch {
      this.writeTable();
    }
    if (performance.now() - beganMs > LATE_MS) this.writeTimes(names);
  }

  shut(addresses: readonly RoleAddress[]): void {
    this.open(addresses, 0);
  }

  announce(addresses: readonly RoleAddress[]): Promise<void> {
    return this.addresses.announce(namesOf(addresses));
  }

  private async keepTable(): Promise<void> {
    const hadMacs = this.macs.length > 0;
    if (this.configured !== null) this.macs = await this.macDevices.reconcile(this.configured);
    if (this.guarded.size === 0) return;
    const { links } = await this.network.observe([]);
    // Skip devices with a quotation mark in their name, because the nft syntax cannot express it.
    this.devices = links.flatMap(({ name, mac }) =>
      mac === null || name === 'lo' || isRoleMacDevice(name) || name.includes('"') ? [] : [{ name, mac }],
    );
    if (this.writtenAim !== this.aim() || !this.tables.isIntact()) {
      this.writeTable();
      // While the rules were missing or different, a neighbour may have learned another MAC.
      if (hadMacs || this.macs.length > 0) await this.addresses.announce(this.opened()).catch(() => undefined);
    }
  }

  private writeTable(): void {
    const [addresses, opened] = [[...this.guarded], this.opened()];
    const times = opened.flatMap((address) => openLines(address, this.remainingMs(address)));
    this.tables.run([...tableLines(addresses, this.devices, this.macs), ...times, ...deadlineLines(this.deadlineMs())]);
    // Adding and removing hooks is slow, so the timeouts written above are already stale.
    this.writeTimes(opened);
    this.tables.remember();
    this.writtenAim = this.aim();
  }

  private writeTimes(addresses: readonly string[]): void {
    if (addresses.length === 0) return;
    const times = addresses.flatMap((one) => [...shutLines(one), ...openLines(one, this.remainingMs(one))]);
    this.tables.update([...times, ...deadlineLines(this.deadlineMs())]);
  }

  /** Returns the time of the wall clock at which the last gate closes. */
  private deadlineMs(): number {
    return Date.now() + Math.max(0, ...this.opened().map((address) => this.remainingMs(address)));
  }

  private async keepAddresses(): Promise<void> {
    if (this.carried === null || this.guarded.size === 0) return;
    const carried = this.carried
      .map((one) => ({ ...one, address: canonicalAddress(one.address) }))
      .filter(({ address }) => this.guarded.has(address));
    await this.addresses.reconcile(this.guarded, carried);
  }

  private remainingMs(address: string): number {
    return (this.openUntilMs.get(address) ?? 0) - performance.now();
  }

  private aim(): string {
    return JSON.stringify([[...this.guarded], this.devices, this.macs]);
  }

  private serialize(work: () => Promise<void>): Promise<void> {
    const done = this.last.then(work);
    this.last = done.catch(() => undefined);
    return done;
  }
}
