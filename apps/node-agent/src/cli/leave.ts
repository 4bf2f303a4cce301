import type { AgentConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import type { Host } from '#libs/host';
import type { LeaveProgress } from '../commands/leave-request.js';
import { composeAgent } from '../compose.js';
import { askAgent } from '../control/control-server.js';
import type { Failure } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';

interface LeaveAnswer {
  readonly wasMember: boolean;
  readonly failures: readonly Failure[];
}

/** How long to wait for the manager's first response. */
const PATIENCE_MS = 15_000;
const POLL_MS = 500;
const NO_MEMBER = 'This server is not a member of a cluster.\n';

export interface LeaveOptions {
  readonly config: AgentConfig;
  readonly host: Host;
  readonly clock: Clock;
  readonly log: Log;
  /** Leave immediately, without asking the manager. */
  readonly now: boolean;
  /** Prints a progress line for the admin. */
  readonly print: (line: string) => void;
}

/** Removes this node from its cluster: through the manager, which drains it first, or immediately. */
export async function leave(options: LeaveOptions): Promise<string> {
  const { config, host, clock, log, now, print } = options;
  const socket = config.controlSocket;
  const compose = () => composeAgent({ config: { ...config, pagePort: 0 }, host, clock, log, random: Math.random });
  const leaveAtOnce = async (): Promise<LeaveAnswer> =>
    ((await askAgent(socket, 'POST', '/leave')) as LeaveAnswer | null) ?? (await compose()).leaveAndStop();
  if (now) return describeLeave(await leaveAtOnce());
  const isRunning = (await askAgent(socket, 'GET', '/ping')) !== null;
  const own = isRunning ? null : await compose();
  await own?.start();
  try {
    const callAgent = (method: 'GET' | 'POST', path: string) => askAgent(socket, method, path);
    const end = await leaveByManager({ callAgent, clock, print });
    return end === 'left'
      ? "This server has left the cluster, and the cluster's changes to it have been undone.\n"
      : await atOnce();
  } finally {
    await own?.stop();
  }

  async function atOnce(): Promise<string> {
    return describeLeave(await leaveAtOnce());
  }
}

export interface LeaveChannel {
  readonly callAgent: (method: 'GET' | 'POST', path: string) => Promise<unknown>;
  readonly clock: Pick<Clock, 'monotonicMs' | 'sleep'>;
  readonly print: (line: string) => void;
}

/**
 * Waits until the manager has removed this node. Returns `alone` if the manager could not be asked, in which case the
 * node must leave without it.
 */
export async function leaveByManager({ callAgent, clock, print }: LeaveChannel): Promise<'left' | 'alone'> {
  const first = (await callAgent('GET', '/leave/request')) as LeaveProgress | null;
  if (first === null || first.state === 'gone') return 'alone';
  await callAgent('POST', '/leave/request');
  const beganMs = clock.monotonicMs();
  let [isHeard, said] = [false, ''];
  const printIfNew = (line: string): void => {
    if (line !== said) print(line);
    said = line;
  };
  for (;;) {
    const progress = (await callAgent('GET', '/leave/request')) as LeaveProgress | null;
    if (progress === null)
      throw new DomainError('unavailable', 'The agent stopped while this server was leaving.', { hint: AGAIN });
    if (progress.state === 'gone') return 'left';
    const isLate = !isHeard && clock.monotonicMs() - beganMs >= PATIENCE_MS;
    if (progress.state === 'unreachable') {
      if (progress.isExpelled || isLate) {
        await callAgent('POST', '/leave/withdrawal');
        print(
          progress.isExpelled
            ? `No director sends traffic to this server: ${progress.reason}`
            : warning(progress.reason),
        );
        return 'alone';
      }
      if (isHeard)
        printIfNew(
          `The manager cannot be reached now (${progress.reason}). Waiting for it; use --now to leave immediately.`,
        );
    } else if (progress.news !== null) {
      isHeard = true;
      const { state, text } = progress.news;
      if (state !== 'running') {
        await callAgent('POST', '/leave/withdrawal');
        throw new DomainError('conflict', text, {
          hint: 'To leave immediately anyway: directorate-agent leave --now',
        });
      }
      printIfNew(text);
    } else if (isLate) {
      await callAgent('POST', '/leave/withdrawal');
      print(warning('it does not answer the request'));
      return 'alone';
    }
    await clock.sleep(POLL_MS);
  }
}

const AGAIN = 'A removal that the manager has started continues. See: directorate-agent status';

const warning = (reason: string): string =>
  `WARNING: the manager could not be asked (${reason}). This server is leaving immediately. Connections that directors still send here will fail until you remove it on the manager.`;

/** Describes the result, and lists anything that could not be undone. */
export function describeLeave({ wasMember, failures }: LeaveAnswer): string {
  if (!wasMember) return NO_MEMBER;
  const isUndone = failures.length === 0;
  return [
    isUndone
      ? "This server has left the cluster, and the cluster's changes to it have been undone."
      : "This server has left the cluster, but some of the cluster's changes could not be undone:",
    ...failures.map((failure) => `  ${failure.subject}: ${failure.message}`),
    ...(isUndone ? [] : ['Undo these by hand.']),
    'If the manager still lists it, remove it there with: directorate nodes remove NAME --force',
    '',
  ].join('\n');
}
