import { z } from 'zod';
import { type DocumentSections, type ObservedRouterCheck, ROUTER_CHECKS_MAX, routerCheckResult } from '#libs/contracts';
import { ADDRESS_FAMILIES, canonicalAddress, familyOf } from '#libs/domain';
import type { Clock } from '../../shared/clock.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import type { HeldAddress, RouterAnswer, RouterProbe } from './router-probe.js';

export interface RouterCheckOptions {
  readonly sections: () => Pick<DocumentSections, 'failover' | 'writerRoles'> | undefined;
  /** Returns the virtual IPs and the addresses of roles that answer on this node, in canonical form. */
  readonly held: () => readonly HeldAddress[];
  readonly probe: Pick<RouterProbe, 'probeFirst'>;
  readonly directory: Pick<StateDirectory, 'read' | 'write'>;
  readonly clock: Clock;
  readonly onChange: () => void;
}

const FILE = 'router-checks.json';
const INTERVAL_MS = 30_000;
const RETRY_MS = 5000;
const PARALLEL_PROBES = 16;
/** `isLasting` is false for a result that says nothing about the next move, and so ends when the address leaves. */
const storedResult = routerCheckResult.extend({ isLasting: z.boolean() });
type StoredResult = z.infer<typeof storedResult>;

/** Addresses of which one check stands for all. */
interface Sample {
  readonly addresses: readonly string[];
  readonly isRouted: boolean;
}

function listSamples({ failover, writerRoles }: Pick<DocumentSections, 'failover' | 'writerRoles'> = {}): Sample[] {
  const doubtful = new Set([failover, writerRoles].flatMap((section) => section?.doubtfulAddresses ?? []));
  const owners = [
    ...(failover?.checksRouter === true ? failover.groups : []),
    ...(writerRoles?.checksRouter === true ? writerRoles.roles : []),
  ];
  const samples = owners.flatMap(({ addresses }): Sample[] => {
    const select = (isRouted: boolean): string[] =>
      addresses.flatMap(({ address, uplinkIp }) =>
        (uplinkIp !== undefined) === isRouted ? canonicalAddress(address) : [],
      );
    const usual = select(false).filter((address) => !doubtful.has(address));
    return [
      ...ADDRESS_FAMILIES.map((family) => ({
        addresses: usual.filter((one) => familyOf(one) === family),
        isRouted: false,
      })),
      ...select(true).map((address) => ({ addresses: [address], isRouted: true })),
    ];
  });
  return [...samples, ...[...doubtful].map((address) => ({ addresses: [address], isRouted: false }))];
}

/**
 * Checks a failover of virtual IPs or of a writer role from the router's side. The results outlast the next move and a
 * restart, because only the results of two nodes together show whether the router follows an address.
 */
export class RouterCheck {
  private results = new Map<string, StoredResult>();
  private savedText = '[]';
  private checkedText = '[]';
  private dueMs = 0;

  constructor(private readonly options: RouterCheckOptions) {}

  async load(): Promise<void> {
    this.savedText = (await this.options.directory.read(FILE)) ?? '[]';
    try {
      const stored = z.array(storedResult).parse(JSON.parse(this.savedText));
      this.results = new Map(stored.map((result) => [result.address, result]));
    } catch {
      // Without the damaged results, an address only counts as unproven until it has moved again.
    }
  }

  report(): ObservedRouterCheck | undefined {
    const isPending = JSON.stringify(this.listTargets()) !== this.checkedText;
    const results = [...this.results.values()]
      .slice(0, ROUTER_CHECKS_MAX)
      .map(({ isLasting: _isLasting, ...result }) => result);
    return isPending || results.length > 0 ? { isPending, results } : undefined;
  }

  async runIfDue(): Promise<void> {
    const { clock, probe, onChange } = this.options;
    const targets = this.listTargets();
    const text = JSON.stringify(targets);
    this.retireResults(targets.flat());
    if (text !== this.checkedText || clock.monotonicMs() >= this.dueMs) {
      const answers: (RouterAnswer | null)[] = [];
      for (let at = 0; at < targets.length; at += PARALLEL_PROBES)
        answers.push(
          ...(await Promise.all(targets.slice(at, at + PARALLEL_PROBES).map((held) => probe.probeFirst(held)))),
        );
      // An address that moved away during the check gets no reply either.
      if (JSON.stringify(this.listTargets()) !== text) return;
      this.record(
        targets.flat(),
        answers.filter((answer) => answer !== null),
      );
      const hasFailed = answers.some((answer) => answer?.isDelivered === false);
      const wasPending = text !== this.checkedText;
      [this.checkedText, this.dueMs] = [text, clock.monotonicMs() + (hasFailed ? RETRY_MS : INTERVAL_MS)];
      if (wasPending) onChange();
    }
    await this.save();
  }

  /** Lists the held addresses of each sample. */
  private listTargets(): HeldAddress[][] {
    const samples = listSamples(this.options.sections());
    if (samples.length === 0) return [];
    const held = new Map(this.options.held().map((one) => [one.address, one]));
    return samples
      .map(({ addresses }) => addresses.flatMap((address) => held.get(address) ?? []))
      .filter(({ length }) => length > 0);
  }

  private retireResults(held: readonly HeldAddress[]): void {
    if (this.results.size === 0) return;
    const checked = new Set(listSamples(this.options.sections()).flatMap(({ addresses }) => addresses));
    const present = new Set(held.map(({ address }) => address));
    for (const [address, result] of this.results) {
      if (present.has(address)) continue;
      if (checked.has(address) && result.isLasting) result.isHeld = false;
      else this.results.delete(address);
    }
  }

  private record(held: readonly HeldAddress[], answers: readonly RouterAnswer[]): void {
    const routed = listSamples(this.options.sections()).flatMap(({ addresses, isRouted }) =>
      isRouted ? addresses : [],
    );
    const earlier = new Map(this.results);
    // A failure that can no longer be checked must not raise its alarm for ever.
    for (const { address } of held) if (earlier.get(address)?.isDelivered === false) this.results.delete(address);
    for (const { isContested, ...answer } of answers) {
      const [before, isRouted] = [earlier.get(answer.address), routed.includes(answer.address)];
      const hasFollowedMove = !isRouted && (before?.isHeld === true ? before.hasFollowedMove : answer.isDelivered);
      this.results.set(answer.address, {
        ...answer,
        isHeld: true,
        hasFollowedMove,
        isLasting: !isContested && !isRouted,
      });
    }
  }

  private async save(): Promise<void> {
    const text = JSON.stringify([...this.results.values()]);
    if (text === this.savedText) return;
    this.savedText = text;
    this.options.onChange();
    await this.options.directory.write(FILE, text);
  }
}
