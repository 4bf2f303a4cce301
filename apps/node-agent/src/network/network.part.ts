import { z } from 'zod';
import { messageOf } from '#libs/errors';
import { device, ip, type DirectorVirtualService, type MachineState } from '#libs/contracts';
import { virtualAddressesOf } from '#libs/domain';
import { canonicalAddress } from '#libs/domain';
import { errorOutputOf, type NetworkPort } from '#libs/host';
import {
  concernedBy,
  findAheadOfOwn,
  followRenamedDevices,
  releaseAddresses,
  needsDecapsulations,
  NOTHING_MANAGED,
  planMachineNetwork,
  recordStep,
  renderNetworkStep,
  settingsOf,
  adoptAddresses,
  type MachineNetwork,
  type ManagedNetwork,
  type NetworkStep,
  type DesiredNetwork,
} from '#libs/net';
import { isMasquerading } from '../load-balancing/director/table/masquerading.js';
import { pathServers } from '../load-balancing/director/health/path-probes.js';
import { sharedAddresses } from '../load-balancing/failover/shared-addresses.js';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import type { StateDirectory } from '../shared/state-directory.js';

const FILE = 'managed-network.json';
/**
 * How long a director keeps IP forwarding on after its last masqueraded service is removed. A real server routes its
 * traffic through the director until it removes that route. Without forwarding, it could not even receive the
 * instruction to remove the route.
 */
const FORWARDING_AFTER_MS = 60_000;
const managedNetwork = z.strictObject({
  addresses: z.array(z.strictObject({ device, address: ip, prefixLength: z.int() })),
  sysctls: z.record(z.string(), z.string()),
  links: z.array(device),
  decapsulations: z.array(z.strictObject({ family: z.enum(['ipv4', 'ipv6']), port: z.int() })).default([]),
});

export interface NetworkPartOptions {
  readonly network: NetworkPort;
  readonly folder: StateDirectory;
  /** Returns the network device on the cluster's segment. */
  readonly device: () => string;
  readonly privateDevice?: () => string | undefined;
  /** Returns the endpoints for communicating with the manager, or undefined if they are not known yet. */
  readonly manager?: () => DesiredNetwork['manager'];
  readonly clock: Clock;
  /** Milliseconds between two checks while the network is correct. Each check starts five processes. */
  readonly checkIntervalMs: number;
}

/**
 * Keeps addresses, sysctls, tunnels and return routes in line with the document. Each change is recorded before it is
 * made, so that it can be undone after a crash.
 */
export class NetworkPart implements MachinePart {
  readonly id = 'network';
  readonly name = 'network';
  private managed: ManagedNetwork = NOTHING_MANAGED;
  private settled: { readonly aim: string; readonly atMs: number } | null = null;
  /** The document of the previous run. */
  private document: MachineState | null = null;
  private masqueradedAtMs = Number.NEGATIVE_INFINITY;

  constructor(private readonly options: NetworkPartOptions) {}

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text !== null) this.managed = managedNetwork.parse(JSON.parse(text));
  }

  isManaged(device: string, address: string): boolean {
    return this.managed.addresses.some((one) => one.device === device && one.address === address);
  }

  /** Whether the network matched the document at the last check. */
  isSettled(): boolean {
    return this.settled !== null;
  }

  /** Makes the next run check the network, even if the last check was recent. */
  checkSoon(): void {
    if (this.settled !== null) this.settled = { ...this.settled, atMs: Number.NEGATIVE_INFINITY };
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const desired = this.desiredNetwork(document);
    if (isNothing(desired) && isSameManaged(this.managed, NOTHING_MANAGED)) return { aim: '', steps: [], failures: [] };
    const aim = JSON.stringify(desired);
    const nowMs = this.options.clock.monotonicMs();
    // After a document change, other parts take priority, so a routine check that is due waits for the next run.
    const patienceMs = this.options.checkIntervalMs * (document === this.document ? 1 : 2);
    this.document = document;
    if (this.settled?.aim === aim && nowMs - this.settled.atMs < patienceMs) {
      return { aim, steps: [], failures: [] };
    }
    const observed = await this.options.network.observe(settingsOf(desired, this.managed), {
      decapsulations: needsDecapsulations(desired, this.managed),
    });
    await this.record(releaseAddresses(this.managed, sharedAddresses(document?.sections?.failover)));
    await this.record(followRenamedDevices(observed, this.managed));
    await this.record(adoptAddresses(desired, observed, this.managed));
    const planned = planMachineNetwork(desired, observed, this.managed);
    const steps = planned.length > 0 ? planned : this.planReordering(observed, document);
    const failures: Failure[] = [];
    const before = this.managed;
    const done: NetworkStep[] = [];
    // Record all steps in one write, because each sync to disk delays the addresses.
    const isRecorded = await this.record(steps.filter(isDoing).reduce(recordStep, before)).then(
      () => true,
      () => false,
    );
    for (const step of steps) {
      try {
        await this.assertUnclaimed(step, document);
        if (!isRecorded && isDoing(step)) await this.record(recordStep(this.managed, step));
        await this.options.network.apply(step);
        done.push(step);
      } catch (error) {
        const concerns = concernedBy(step, desired);
        failures.push({
          subject: renderNetworkStep(step).join(' '),
          message: errorOutputOf(error) || messageOf(error),
          ...(concerns === null ? {} : { concerns }),
        });
      }
    }
    await this.record(done.reduce(recordStep, before)).catch((error: unknown) => {
      failures.push({ subject: FILE, message: messageOf(error) });
    });
    if (isNothing(desired) && failures.length === 0) await this.record(NOTHING_MANAGED);
    this.settled = failures.length === 0 ? { aim, atMs: nowMs } : null;
    return { aim, steps: steps.map((step) => renderNetworkStep(step).join(' ')), failures };
  }

  /**
   * Adds a virtual IP again that has become the source of the node's connections. Real servers have that address too,
   * so they would never answer the director's health checks. An adopted address stays as it was found.
   */
  private planReordering({ addresses }: MachineNetwork, document: MachineState | null): NetworkStep[] {
    const carried = document?.addresses ?? [];
    const namesOf = (list: readonly { readonly address: string }[]): string[] =>
      list.map(({ address }) => canonicalAddress(address));
    const movable = new Set(namesOf(carried.filter(({ adopted }) => adopted !== true)));
    const borrowed = new Set([
      ...namesOf(carried),
      ...namesOf(document?.sections?.writerRoles?.roles.flatMap((role) => role.addresses) ?? []),
      ...sharedAddresses(document?.sections?.failover),
      document?.sections?.mail?.address,
    ]);
    const ahead = findAheadOfOwn(
      addresses,
      ({ device, address }) => device !== 'lo' && movable.has(address) && this.isManaged(device, address),
      ({ device, address }) => !borrowed.has(address) && !this.isManaged(device, address),
    );
    const reason = "the node's own address must be the first in its subnet";
    return [
      ...ahead.map((address): NetworkStep => ({ kind: 'remove-address', address, reason })),
      ...ahead.map((address): NetworkStep => ({ kind: 'add-address', address, announce: false, reason })),
    ];
  }

  private desiredNetwork(document: MachineState | null): DesiredNetwork {
    const services = document?.director?.virtualServices ?? [];
    const nowMs = this.options.clock.monotonicMs();
    if (services.some(isMasquerading)) this.masqueradedAtMs = nowMs;
    const hasMasquerading = nowMs - this.masqueradedAtMs < FORWARDING_AFTER_MS;
    const usesVirtualMac = document?.sections?.failover?.groups.some((group) => group.usesVirtualMac === true) ?? false;
    const probesPaths = services.some(isProbedByIpv4Path);
    const manager = this.options.manager?.();
    const privateDevice = this.options.privateDevice?.();
    return {
      ...(privateDevice === undefined ? {} : { privateDevice }),
      ...(manager === undefined ? {} : { manager }),
      device: this.options.device(),
      addresses: document?.addresses ?? [],
      realServer: document?.realServer ?? [],
      director: (document?.director ?? null) === null ? null : { hasMasquerading, probesPaths, usesVirtualMac },
    };
  }

  /**
   * If the manager could not have an address probed for conflicts, this probes the address before it is announced to
   * neighbours.
   */
  private async assertUnclaimed(step: NetworkStep, document: MachineState | null): Promise<void> {
    if (step.kind !== 'add-address' || !step.announce) return;
    const { address, device } = step.address;
    const isUnasked = document?.addresses.some(
      (one) => one.askFirst === true && canonicalAddress(one.address) === address,
    );
    if (isUnasked !== true) return;
    const holder = await this.options.network.probeNeighbour(address, device);
    if (holder === null) return;
    throw new Error(
      `another host (${holder}) has ${address}, so the address was not added; remove it from that host, or remove the virtual IP`,
    );
  }

  private async record(next: ManagedNetwork): Promise<void> {
    if (isSameManaged(next, this.managed)) return;
    await this.options.folder.write(FILE, JSON.stringify(next));
    this.managed = next;
  }
}

/** Undo steps are not recorded in advance, because an entry must stay on record until it is really gone. */
const isDoing = ({ kind }: NetworkStep): boolean =>
  !['remove-address', 'remove-decapsulation', 'restore-sysctl', 'link-down'].includes(kind);

/**
 * Whether the service's servers are probed through an IPv4 virtual IP. Such probes need sysctls so that the kernel
 * accepts replies from one of its own addresses. With IPv6, the kernel accepts them anyway.
 */
function isProbedByIpv4Path(service: DirectorVirtualService): boolean {
  const [address] = virtualAddressesOf(service);
  return address?.includes(':') === false && pathServers(service).length > 0;
}

function isNothing(desired: DesiredNetwork): boolean {
  return desired.addresses.length === 0 && desired.realServer.length === 0 && desired.director === null;
}

const isSameManaged = (one: ManagedNetwork, other: ManagedNetwork): boolean =>
  JSON.stringify(one) === JSON.stringify(other);
