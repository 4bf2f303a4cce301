import { Resolver, TIMEOUT } from 'node:dns/promises';
import type { Clock } from '../shared/clock.js';

const PAUSE_MS = 3000;
/** A standby makes no checks, so its last result may be days old when it takes over. */
const EXPIRY_MS = 60_000;
/** The second try waits twice as long, so a single lost packet does not count. */
const QUERY_OPTIONS = { timeout: 1500, tries: 2 };

/**
 * Notices when none of the node's DNS resolvers answers. Postfix then waits ten seconds or more for the name of each
 * sending server before it greets, and cannot look up where to send mail.
 */
export class ResolverWatch {
  private silence: string | null = null;
  private dueAtMs = -Infinity;

  constructor(
    private readonly clock: Pick<Clock, 'monotonicMs'>,
    /** By default, the servers in `/etc/resolv.conf`. */
    private readonly servers?: readonly string[],
  ) {}

  /** Returns the result of the last check, and starts the next one in the background if it is due. */
  findSilence(): string | null {
    const overdueMs = this.clock.monotonicMs() - this.dueAtMs;
    if (overdueMs > EXPIRY_MS) this.silence = null;
    if (overdueMs >= 0) void this.check();
    return this.silence;
  }

  private async check(): Promise<void> {
    this.dueAtMs = Infinity;
    // Each new resolver reads resolv.conf again.
    const resolver = new Resolver(QUERY_OPTIONS);
    if (this.servers !== undefined) resolver.setServers(this.servers);
    // A resolver has the root's name servers in its cache, so the answer depends on no other server.
    const isSilent = await resolver.resolveNs('.').then(
      () => false,
      (error: unknown) => (error as NodeJS.ErrnoException).code === TIMEOUT,
    );
    const names = resolver.getServers().join(', ');
    this.silence = isSilent
      ? `No DNS resolver in the mail node's /etc/resolv.conf answers (${names}), so mail is delayed.`
      : null;
    this.dueAtMs = this.clock.monotonicMs() + PAUSE_MS;
  }
}
