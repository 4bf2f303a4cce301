import { createHash } from 'node:crypto';
import type { HetznerOptions } from './hetzner-account.js';
import { ProviderError } from './provider-client.js';

/** Hetzner Robot blocks a client's IP address for ten minutes after three failed logins. */
const FAILURES_MAX = 2;
const REMEMBERED_MS = 11 * 60_000;

/** Remembers this node's failed logins across restarts and changes of the password, so that it never makes the third. */
export class FailedLogins {
  private readonly key: string;
  private readonly fingerprint: string;
  private failedAtMs = 0;
  private reason = 'The provider has rejected the credentials. This node tries them again every 11 minutes.';

  constructor(private readonly options: Pick<HetznerOptions, 'provider' | 'records' | 'clock'>) {
    const { endpoint, program, login, secret } = options.provider;
    this.key = `${endpoint || program} logins`;
    this.fingerprint = createHash('sha256').update(`${login}:${secret}`).digest('hex').slice(0, 8);
  }

  assertAllowed(): void {
    const failures = this.listRecentFailures();
    const remainingMs = (atMs: number): number => atMs + REMEMBERED_MS - this.options.clock.now().getTime();
    const ownMs = failures.get(this.fingerprint);
    if (ownMs !== undefined) throw new ProviderError('bad-credentials', this.reason, remainingMs(ownMs));
    if (failures.size < FAILURES_MAX) return;
    const message =
      'Two logins have failed. This node waits up to 11 minutes, because the provider might block it after a third.';
    throw new ProviderError('bad-credentials', message, remainingMs(Math.min(...failures.values())));
  }

  async recordFailure(reason: string): Promise<ProviderError> {
    const { records, clock } = this.options;
    this.reason = reason;
    this.failedAtMs = clock.now().getTime();
    await records.update(this.key, () => Object.fromEntries(this.listRecentFailures())).catch(() => undefined);
    return new ProviderError('bad-credentials', reason, REMEMBERED_MS);
  }

  /** The time of the last failure, by the fingerprint of the credentials. */
  private listRecentFailures(): Map<string, number> {
    const { records, clock } = this.options;
    const all = [...Object.entries(records.get(this.key) ?? {}), [this.fingerprint, this.failedAtMs] as const];
    return new Map(all.filter(([, atMs]) => Math.abs(clock.now().getTime() - atMs) < REMEMBERED_MS));
  }
}
