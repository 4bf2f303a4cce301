import type { Clock, LeaseStore } from '#libs/redundancy';
import type { Arbiter } from './arbiter.js';
import type { Machine } from './machine.js';
import { BEGINNING_MS, type Timeline } from './timeline.js';

const TIMEOUT_MS = 3000;

/** An agent's process. Every timer and response passes through this class, so that it can be frozen or killed. */
export class Process implements Clock {
  state: 'running' | 'frozen' | 'dead' = 'running';
  readonly store: LeaseStore;
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly time: Timeline,
    private readonly machine: Machine,
    private readonly arbiter: () => Arbiter,
    private readonly reachesArbiter: () => boolean,
  ) {
    const { faults } = machine;
    this.store = {
      grant: (seconds) => this.request(() => arbiter().grant(seconds)),
      renew: (...ids) => this.request(() => ids.every((id) => arbiter().renew(id))),
      idleSeconds: (id) => this.request(() => arbiter().idleSeconds(id)),
      revoke: (id) => this.request(() => arbiter().revoke(id)),
      read: (prefix) => this.request(() => arbiter().read(prefix)),
      commit: (conditions, writes) => {
        const commit = (): number | null => arbiter().commit(conditions, writes);
        if (faults.twice > 0) this.request(commit, faults.twice * 1000).catch(() => undefined);
        return this.request(commit, faults.late * 1000 + arbiter().commitMs, faults.unanswered > 0);
      },
    };
  }

  now(): Date {
    return new Date(BEGINNING_MS + this.time.nowMs + this.machine.faults.clock * 1000);
  }

  monotonicMs(): number {
    return this.time.nowMs * this.machine.rate;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted === true) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      signal?.addEventListener('abort', wake);
      this.after(Math.ceil(ms / this.machine.rate), wake);
    });
  }

  after(ms: number, run: () => void): void {
    this.time.after(ms, () => {
      if (this.state === 'running') run();
      else if (this.state === 'frozen') this.waiting.push(run);
    });
  }

  thaw(): void {
    if (this.state !== 'frozen') return;
    this.state = 'running';
    for (const run of this.waiting.splice(0)) this.after(0, run);
  }

  /** Sends a request to another agent. If a message is lost, the promise never settles. A late response still arrives. */
  ask<T>(peer: Process, answer: () => T): Promise<T> {
    const [own, other] = [this.machine.faults, peer.machine.faults];
    return new Promise((resolve) => {
      if (own.mute > 0 || other.deaf > 0) return;
      const delayMs = (own.out + other.back) * 1000;
      if (own.twice > 0) peer.after(delayMs + own.twice * 1000, answer);
      peer.after(delayMs, () => {
        const response = answer();
        if (other.mute === 0 && own.deaf === 0) this.after((other.out + own.back) * 1000, () => resolve(response));
      });
    });
  }

  /** A request that has timed out may still reach the arbiter. */
  private request<T>(question: () => T, delayMs = 0, isUnanswered = false): Promise<T> {
    const { mute, deaf, voteless, out, back } = this.machine.faults;
    const isUnsent = mute > 0 || voteless > 0 || !this.reachesArbiter();
    const isLost = isUnsent || deaf > 0 || isUnanswered || (out + back) * 1000 + delayMs > TIMEOUT_MS;
    return new Promise((resolve, reject) => {
      if (isLost) this.after(TIMEOUT_MS, () => reject(new Error('no answer')));
      if (isUnsent) return;
      this.time.after(out * 1000 + delayMs, () => {
        try {
          const answer = this.arbiter().answer(question);
          if (!isLost) this.after(back * 1000, () => resolve(answer));
        } catch (error) {
          if (!isLost && error instanceof Error) this.after(back * 1000, () => reject(error));
        }
      });
    });
  }
}
