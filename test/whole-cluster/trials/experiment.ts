import { eventually, expect, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import { Audit } from '../checks/audit.js';
import { extendToDelivery, findTwoWriters, listFailures, measureGapMs } from '../checks/observations.js';
import { type Attempt, CLIENT_KINDS, type ClientKind } from '../clients/attempt.js';
import type { Clients } from '../clients/clients.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import type { Options } from '../options.js';
import { findWrongHealth, VERDICT_AFTER_MS } from '../checks/health-claims.js';

/** Lets the cluster notice an event, so that its health is not read from before it. */
export const NOTICE_MS = 12_000;

export interface Trial {
  readonly name: string;
  readonly about: string;
  /** The trial runs on the cluster of `light-cluster.ts`, which has all times at their defaults. */
  readonly isLight?: boolean;
  run(experiment: Experiment, options: Options): Promise<void>;
}

/** What each kind of client saw from the start of an event until the cluster had recovered. */
export type Impact = Readonly<Record<ClientKind, { readonly gapMs: number; readonly failures: readonly Attempt[] }>>;

/** The cluster has recovered from an event, but has broken an invariant. */
export class Violation extends Error {}

/** Causes events on the cluster while the clients use it, and checks the invariants after each. */
export class Experiment {
  private readonly audit: Audit;
  private judgedUntilMs = Date.now();

  constructor(
    readonly cluster: WholeCluster,
    readonly clients: Clients,
    readonly say: (line: string) => void,
  ) {
    this.audit = new Audit(cluster, clients);
  }

  /** Waits until the cluster says that it is protected, and every client has been served since. */
  async untilRecovered(): Promise<void> {
    await this.cluster.untilProtected();
    await this.untilServed();
    await this.cluster.untilProtected();
  }

  /** Waits until each kind of client has begun and completed a request. */
  async untilServed(): Promise<void> {
    const sinceMs = Date.now();
    this.clients.wake();
    await eventually('every client to be served', RECOVERY_MS, () => {
      const served = this.clients.attempts.filter(({ fromMs, failure }) => fromMs >= sinceMs && failure === null);
      const waiting = this.clients.kinds.filter((kind) => !served.some((attempt) => attempt.kind === kind));
      waitUnless(waiting.length === 0, `not served: ${waiting.join(', ')}`);
      return Promise.resolve(true);
    });
  }

  /** Runs an event that leaves all machines running. Throws if the cluster does not recover or breaks an invariant. */
  async observe(title: string, event: () => Promise<unknown>): Promise<Impact> {
    this.say(`  ${title}`);
    this.clients.log({ kind: 'event', title });
    const fromMs = Date.now();
    await event();
    this.clients.log({ kind: 'event', title: 'The event is over.' });
    await this.untilRecovered();
    const impact = this.measureImpact(fromMs);
    this.say(`    longest gaps: ${describeImpact(impact, this.clients.kinds)}`);
    const violations = (await Promise.all([this.audit.findViolations(), this.judgeObservations(fromMs)])).flat();
    if (violations.length > 0) throw new Violation(`${title}:\n${violations.join('\n')}`);
    return impact;
  }

  /** Returns what the clients have seen from that time until now. */
  measureImpact(fromMs: number): Impact {
    const period = { fromMs, toMs: Date.now() };
    const { attempts } = this.clients;
    const entries = CLIENT_KINDS.map((kind) => [
      kind,
      { gapMs: measureGapMs(attempts, kind, period), failures: listFailures(attempts, kind, period) },
    ]);
    return Object.fromEntries(entries) as Impact;
  }

  /** Runs a measurement that the clients would disturb. Without them, nothing can judge `health` for that time. */
  withoutClients<T>(measure: () => Promise<T>): Promise<T> {
    const { clients } = this;
    return this.withoutJudgingHealth(async () => {
      clients.isPaused = true;
      await eventually('the last requests', RECOVERY_MS, () => Promise.resolve(clients.listUnanswered().length === 0));
      return measure().finally(() => (clients.isPaused = false));
    });
  }

  /** For work during which `health` is also about objects that the clients do not use. */
  async withoutJudgingHealth<T>(work: () => Promise<T>): Promise<T> {
    const result = await work();
    await this.untilServed();
    this.judgedUntilMs = Date.now();
    return result;
  }

  /** Does not judge what `health` has said before this time. */
  judgeHealthFrom(ms: number): void {
    this.judgedUntilMs = Math.max(this.judgedUntilMs, ms);
  }

  summarize(): string {
    const counts = CLIENT_KINDS.map((kind) => `${kind} ${this.clients.listAcknowledged(kind).length}`);
    const { textsInDoubt, doubledMails } = this.audit;
    const doubts = `SMS reported as in doubt: ${textsInDoubt.size}; mails that arrived twice: ${doubledMails.size}`;
    return `acknowledged so far: ${counts.join(', ')}; ${doubts}`;
  }

  private async judgeObservations(eventAtMs: number): Promise<string[]> {
    const [fromMs, toMs] = [this.judgedUntilMs, Date.now()];
    await sleep(VERDICT_AFTER_MS);
    this.judgedUntilMs = toMs;
    const { healthSamples, deliveredAtMs, arpReplies } = this.clients;
    const attempts = extendToDelivery([...this.clients.attempts, ...this.clients.listUnanswered()], deliveredAtMs);
    const samples = healthSamples.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
    expect(
      arpReplies.some(({ atMs }) => atMs >= fromMs),
      'No role address replied to ARP, so two writers would go unseen.',
    );
    return [...findTwoWriters(arpReplies), ...findWrongHealth(samples, attempts, eventAtMs)];
  }
}

const describeImpact = (impact: Impact, kinds: readonly ClientKind[]): string =>
  kinds
    .map((kind) => {
      const { gapMs, failures } = impact[kind];
      return `${kind} ${(gapMs / 1000).toFixed(1)} s${failures.length === 0 ? '' : ` (${failures.length} failed)`}`;
    })
    .join(', ');
