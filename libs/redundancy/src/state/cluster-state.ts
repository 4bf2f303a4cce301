import { z } from 'zod';
import { SWITCH_CAUSES } from '#libs/contracts';
import type { Move } from '../decisions/role-snapshot.js';
import type { Entry, ArbiterView } from '../ports.js';
import { VersionedValue, PREFIX } from './versioned-value.js';
import { eraIn } from './era.js';
import { stopMarkKey } from './stop-mark.js';

const ofTerm = z.object({ roleId: z.string(), epoch: z.int() });
const cause = z.enum(SWITCH_CAUSES).catch('failure');

/** The holder may serve without the arbiter for `seconds` after all of these nodes have confirmed it (ADR 0045). */
const failsafeRule = z.object({ confirmerIds: z.array(z.string()), seconds: z.number() });

/** The roles that a running agent holds, is ready for, offers and accepts. etcd deletes it when the lease ends. */
const claim = z.object({
  machineId: z.string(),
  holds: z.array(z.object({ roleId: z.string(), addresses: z.array(z.string()), failsafe: failsafeRule.optional() })),
  readyFor: z.array(z.string()),
  offers: z.array(ofTerm.extend({ machineId: z.string(), cause, troubledMs: z.number().optional() })),
  accepts: z.array(ofTerm),
  /** The roles in whose network the node has no link. Absent if there are none. */
  noLinkFor: z.array(z.string()).optional(),
});

/** What a claim holds, on the agent's long lease. */
const reservation = claim.pick({ machineId: true, holds: true }).extend({ leaseSeconds: z.number() });

/** Records who last won a role. It has no lease, so it outlives the winner. */
export const win = z.object({
  machineId: z.string(),
  fromMachineId: z.string().nullable(),
  cause,
  /** Set if the previous holder did not fail, but its agent was stopped. */
  isAfterStop: z.boolean().optional(),
  /** Set if the previous holder's claim had expired. */
  isAfterExpiry: z.boolean().optional(),
  atMs: z.number(),
  /** The epoch offset that applied when the role was won. */
  offset: z.int().default(0),
  damping: z.object({ penalty: z.number(), isDamped: z.boolean() }),
});

export type Claim = z.infer<typeof claim>;
export type Hold = Claim['holds'][number];
export type FailsafeRule = z.infer<typeof failsafeRule>;
export type Reservation = z.infer<typeof reservation>;
export type Win = z.infer<typeof win>;

export interface StoredReservation extends Reservation {
  readonly claimId: string;
  readonly longLeaseId: string;
  readonly createRevision: number;
}

const idIn = (key: string): string => key.split('/')[2] ?? '';

/**
 * The arbiter's contents at one moment. The constructor throws if a claim cannot be parsed, because that claim might
 * hold any role.
 */
export class ClusterState {
  readonly offset: number;
  /** Reservations whose claim is gone. Such an agent may be dead, or may still be serving behind an open gate. */
  readonly orphans: readonly StoredReservation[];
  private readonly entries: ReadonlyMap<string, Entry>;
  /** By etcd key, the most recently written first. */
  private readonly claims: ReadonlyMap<string, Claim>;
  private readonly reservations: readonly StoredReservation[];
  private readonly wins = new Map<string, Win & { readonly epoch: number }>();

  constructor(entries: readonly Entry[]) {
    const under = (directory: string): Entry[] => entries.filter(({ key }) => key.startsWith(`${PREFIX}${directory}/`));
    const claims = under('seat').sort((a, b) => b.createRevision - a.createRevision);
    this.offset = eraIn(entries)?.offset ?? 0;
    this.entries = new Map(entries.map((entry) => [entry.key, entry]));
    this.claims = new Map(claims.map(({ key, value }) => [key, claim.parse(JSON.parse(value))]));
    this.reservations = under('reservation').map(({ key, value, leaseId, createRevision }) => ({
      ...reservation.parse(JSON.parse(value)),
      claimId: idIn(key),
      longLeaseId: leaseId ?? '',
      createRevision,
    }));
    this.orphans = this.reservations.filter(({ claimId }) => this.claim(claimId) === undefined);
    for (const { key, value, createRevision } of under('win')) {
      const won = win.parse(JSON.parse(value));
      this.wins.set(idIn(key), { ...won, epoch: won.offset + createRevision });
    }
  }

  isMadeOf(entries: readonly Entry[]): boolean {
    const isKnown = ({ key, createRevision, value }: Entry): boolean => {
      const known = this.entries.get(key);
      return known?.createRevision === createRevision && known.value === value;
    };
    return entries.length === this.entries.size && entries.every(isKnown);
  }

  versioned(directory: 'seat' | 'reservation' | 'win' | 'record', id: string): VersionedValue {
    return new VersionedValue(this.entries, `${directory}/${id}`);
  }

  /**
   * Returns the value that serializes claims. Every write that acquires a role or an address also replaces this value,
   * so of two concurrent attempts only one succeeds.
   */
  claimSequence(): VersionedValue {
    return new VersionedValue(this.entries, 'turn');
  }

  claim(claimId: string): Claim | undefined {
    return this.claims.get(this.versioned('seat', claimId).entry?.key ?? '');
  }

  /**
   * Returns the reservation from which a deleted claim may be restored. There is none if another node has won one of its
   * roles since. An unsupported agent that was left running (release 0.2) ignores reservations, and can do that.
   */
  restorable(claimId: string): StoredReservation | undefined {
    const orphan = this.orphans.find((one) => one.claimId === claimId);
    const isIntact = orphan?.holds.every((hold) => !this.isOvertaken(orphan, hold));
    return isIntact === true ? orphan : undefined;
  }

  isOvertaken(orphan: StoredReservation, { roleId }: Hold): boolean {
    return (this.versioned('win', roleId).entry?.createRevision ?? 0) > orphan.createRevision;
  }

  holdsOf(claimId: string): Claim['holds'] {
    return (this.claim(claimId) ?? this.restorable(claimId))?.holds ?? [];
  }

  /** Returns the claim of the node's newest agent. The claim of a killed agent remains until its lease ends. */
  claimOf(machineId: string | undefined): Claim | undefined {
    return [...this.claims.values()].find((one) => one.machineId === machineId);
  }

  listClaimantIds(): string[] {
    return [...this.claims.values()].map(({ machineId }) => machineId);
  }

  nodesWithoutLink(roleId: string): string[] {
    return [...this.claims.values()].flatMap((one) => (one.noLinkFor?.includes(roleId) === true ? one.machineId : []));
  }

  leasesOf(machineId: string): string[] {
    const short = [...this.claims].flatMap(([key, one]) =>
      one.machineId === machineId ? (this.entries.get(key)?.leaseId ?? []) : [],
    );
    return [...this.reservations.flatMap((one) => (one.machineId === machineId ? one.longLeaseId : [])), ...short];
  }

  /** The length of the lease on which the node holds its roles; 0 if it holds none. */
  leaseSecondsOf(machineId: string | undefined): number {
    return Math.max(0, ...this.reservations.flatMap((one) => (one.machineId === machineId ? one.leaseSeconds : [])));
  }

  winOf(roleId: string): (Win & { readonly epoch: number }) | undefined {
    return this.wins.get(roleId);
  }

  /** Whether the role's latest term ended because its agent was stopped. */
  wasStopped(roleId: string): boolean {
    return this.entries.get(stopMarkKey(roleId))?.value === String(this.winOf(roleId)?.epoch);
  }

  viewOf(roleId: string): ArbiterView {
    const holder = [...this.claims.values(), ...this.orphans].find(({ holds }) =>
      holds.some((hold) => hold.roleId === roleId),
    );
    return {
      isKnown: true,
      holderId: holder?.machineId ?? null,
      epoch: this.winOf(roleId)?.epoch ?? 0,
      record: this.versioned('record', roleId).entry?.value ?? null,
    };
  }

  offerOf(roleId: string): Move | null {
    const won = this.winOf(roleId);
    return (
      this.claimOf(won?.machineId)?.offers.find((one) => one.roleId === roleId && one.epoch === won?.epoch) ?? null
    );
  }

  isAccepted(roleId: string, machineId: string): boolean {
    const epoch = this.winOf(roleId)?.epoch;
    return this.claimOf(machineId)?.accepts.some((one) => one.roleId === roleId && one.epoch === epoch) ?? false;
  }

  /** Maps each claimed address to the id of the role that holds it. A claim has precedence over an orphan. */
  addressOwners(): Map<string, string> {
    const holds = [...this.orphans, ...this.claims.values()].flatMap((one) => one.holds);
    return new Map(holds.flatMap(({ roleId, addresses }) => addresses.map((address) => [address, roleId] as const)));
  }
}
