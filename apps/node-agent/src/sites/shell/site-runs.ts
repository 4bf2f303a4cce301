import type { ServedSite, SiteRunAnswer, SiteRunOrder, SiteRunRequest } from '#libs/contracts';
import { type CommandLine, startSiteCommand } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { SiteRun } from './site-run.js';

export interface SiteRunsOptions {
  readonly sites: () => readonly ServedSite[];
  readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  /** Says why this node cannot sandbox. Null if it can, and undefined until the agent has tried. */
  readonly findSandboxObstacle: () => string | null | undefined;
  readonly outputBytes: number;
  readonly clock: Clock;
}

interface KnownRun {
  readonly run: SiteRun;
  readonly site: Pick<ServedSite, 'id' | 'store'>;
  readonly needsShell: boolean;
  endedAtMs?: number;
}

export const RUNS_PER_SITE = 4;
/** The reader of each run holds one of the connections that the agent's HTTPS port accepts. */
export const RUNS_PER_NODE = 24;
/** The rest is kept for operators. */
export const OWNERS_RUNS_PER_NODE = 20;
const KEEP_ENDED_MS = 300_000;
/** Bounds the memory of output that nobody reads. */
const ENDED_PER_SITE = 8;

type Refusal = NonNullable<SiteRunAnswer['refusal']>;

const refuse = (code: Refusal['code'], message: string): SiteRunAnswer => ({
  refusal: { code, message: oneLine(message, 600) },
});

/** Runs the commands of `directorate sites run`. They exist only in memory, and end with the agent. */
export class SiteRuns {
  private readonly runs = new Map<string, KnownRun>();

  constructor(private readonly options: SiteRunsOptions) {}

  async answer(request: SiteRunRequest): Promise<SiteRunAnswer> {
    const known = this.runs.get(request.runId);
    // The manager repeats a request at the node's next address if the answer is lost.
    if (request.action === 'start') return known === undefined ? this.start(request) : {};
    if (known === undefined)
      return refuse('not-found', 'The node no longer knows this command. It has ended earlier, or with the agent.');
    if (request.action === 'read') return { progress: await known.run.read(request.after) };
    known.run.kill('cancelled');
    return {};
  }

  /** Kills the commands that are no longer allowed, and forgets those that have ended a while ago. */
  check(): void {
    const nowMs = this.options.clock.monotonicMs();
    const endedCounts = new Map<string, number>();
    for (const [runId, known] of [...this.runs].reverse()) {
      const { run, site, needsShell } = known;
      if (run.ending === null && this.findAllowed(site.id, needsShell)?.store !== site.store) run.kill('revoked');
      if (run.ending === null) continue;
      known.endedAtMs ??= nowMs;
      const count = (endedCounts.get(site.id) ?? 0) + 1;
      endedCounts.set(site.id, count);
      if (count > ENDED_PER_SITE || nowMs - known.endedAtMs > KEEP_ENDED_MS) this.runs.delete(runId);
    }
  }

  killAll(): void {
    for (const { run } of this.runs.values()) run.kill('cancelled');
  }

  private start({ runId, siteId, needsShell, ...order }: SiteRunOrder): SiteRunAnswer {
    const { inSandbox, findSandboxObstacle, outputBytes, clock } = this.options;
    this.check();
    const site = this.findAllowed(siteId, needsShell);
    if (site === undefined) return refuse('conflict', 'It does not have the site as active, or its shell as allowed.');
    const obstacle = findSandboxObstacle();
    if (obstacle === undefined) return refuse('conflict', 'Its agent is still starting.');
    if (obstacle !== null) return refuse('conflict', `It cannot sandbox: ${obstacle}`);
    const running = [...this.runs.values()].filter(({ run }) => run.ending === null);
    if (running.filter((one) => one.site.id === siteId).length >= RUNS_PER_SITE)
      return refuse('too-many-requests', `It already runs ${RUNS_PER_SITE} commands of this site.`);
    if (running.length >= (needsShell ? OWNERS_RUNS_PER_NODE : RUNS_PER_NODE))
      return refuse('too-many-requests', `It already runs ${running.length} commands.`);
    const program = startSiteCommand(order, site.uid, (command) => inSandbox(site.user, command));
    const bounds = { timeoutSeconds: order.timeoutSeconds, outputBytes };
    const run = new SiteRun(program, Buffer.from(order.stdin, 'base64'), bounds, clock);
    this.runs.set(runId, { run, site, needsShell });
    return {};
  }

  private findAllowed(siteId: string, needsShell: boolean): ServedSite | undefined {
    const site = this.options.sites().find(({ id }) => id === siteId);
    return site?.state === 'active' && (!needsShell || site.allowsShell === true) ? site : undefined;
  }
}
