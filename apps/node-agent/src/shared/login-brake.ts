import { createReadStream } from 'node:fs';
import { stat, truncate } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import ipaddr from 'ipaddr.js';
import type { Clock } from './clock.js';
import type { Log } from './log.js';
import { replaceFile } from './run-files.js';

const MAX_FAILURES = 10;
/** Both the time in which failures add up, and the duration of a block. */
const PERIOD_MS = 10 * 60_000;
const IPV6_NETWORK_PARTS = 4;

interface Source {
  readonly failures: number;
  readonly untilMs: number;
}

/** With `account`, the failure counts only against that account, and the source is `ADDRESS/ACCOUNT`. */
export type FailedLogin = string | { readonly address: string; readonly account: string };

/** A server that logs wrong passwords, and reads a list of blocked addresses at each login. */
export interface BrakedServer {
  readonly name: string;
  readonly loginLog: string;
  readonly blockList: string;
  /** Returns the client's address for each failed login in a part of the log. */
  readonly readFailedLogins: (text: string) => readonly FailedLogin[];
  readonly renderBlockList: (sources: readonly string[]) => string;
  /** The size above which the log is emptied. */
  readonly maxLogBytes: number;
}

/** Blocks addresses from which passwords are being guessed. */
export class LoginBrake {
  private readonly sources = new Map<string, Source>();
  /** Null until the first check, which skips the earlier failures, because their times are unknown. */
  private offset: number | null = null;
  private written: string | null = null;

  constructor(
    private readonly server: BrakedServer,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
    private readonly log: Pick<Log, 'warn'>,
  ) {}

  async check(): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    for (const [source, { untilMs }] of this.sources) if (untilMs <= nowMs) this.sources.delete(source);
    for (const login of this.server.readFailedLogins(await this.readNewLines())) {
      if (typeof login !== 'string') this.countFailure(`${login.address}/${login.account}`, nowMs);
      else if (ipaddr.isValid(login)) this.countFailure(sourceOf(login), nowMs);
    }
    const blocked = [...this.sources].filter(([, { failures }]) => failures >= MAX_FAILURES);
    const list = this.server.renderBlockList(blocked.map(([source]) => source));
    if (list !== this.written) await replaceFile(this.server.blockList, list, 0o644);
    this.written = list;
  }

  private countFailure(source: string, nowMs: number): void {
    const known = this.sources.get(source);
    const failures = (known?.failures ?? 0) + 1;
    const isNewlyBlocked = failures === MAX_FAILURES;
    this.sources.set(source, {
      failures,
      untilMs: known === undefined || isNewlyBlocked ? nowMs + PERIOD_MS : known.untilMs,
    });
    if (isNewlyBlocked)
      this.log.warn('blocking an address after wrong passwords', { server: this.server.name, source });
  }

  private async readNewLines(): Promise<string> {
    const { loginLog, maxLogBytes } = this.server;
    const size = await stat(loginLog).then((found) => found.size, () => 0); // prettier-ignore
    const known = this.offset ?? size;
    const start = known > size ? 0 : known;
    const lines = start === size ? '' : await text(createReadStream(loginLog, { start, end: size - 1 }));
    if (size > maxLogBytes) await truncate(loginLog);
    this.offset = size > maxLogBytes ? 0 : size;
    return lines;
  }
}

/** An IPv6 client can choose any address in its network, so the whole network counts as one source. */
function sourceOf(address: string): string {
  const parsed = ipaddr.process(address);
  if (!(parsed instanceof ipaddr.IPv6)) return parsed.toString();
  const network = new ipaddr.IPv6(parsed.parts.map((part, index) => (index < IPV6_NETWORK_PARTS ? part : 0)));
  // The network of ::1 also contains the addresses under which ProFTPD sees all IPv4 clients.
  return network.range() === 'unspecified' ? `${parsed.toString()}/128` : `${network.toString()}/64`;
}
