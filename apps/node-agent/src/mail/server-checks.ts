import { connect } from 'node:net';
import type { MailPaths, MailProgram } from '#libs/mail';
import type { Clock } from '../shared/clock.js';
import { PROGRAM_TITLES } from './mail-servers.js';

const CHECK_MS = 5000;
const ANSWER_MS = 5000;
/** How long a program may be silent. At its first start, rspamd compiles its rules, which takes minutes on a slow node. */
const SILENCE_MS = { reported: 10_000, killed: 180_000, killedAtStart: 900_000 };
/** The first packet of the milter protocol: its length, the command O, version 6, and all actions and steps. */
const MILTER_OPTIONS = Buffer.from('0000000d4f00000006000001ff001fffff', 'hex');

interface Observed {
  hasAnswered: boolean;
  silentSinceMs: number | null;
  dueAtMs: number;
}

/** Sends a request to a Unix socket, and tests the first answer. */
function converse(path: string, request: string | Buffer, expected: RegExp): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ path, signal: AbortSignal.timeout(ANSWER_MS) });
    socket.on('error', () => undefined).on('close', () => resolve(false));
    socket.once('data', (answer) => {
      resolve(expected.test(answer.toString('latin1')));
      socket.destroy();
    });
    socket.write(request);
  });
}

/** Asks the mail programs whether they work, in the background, so that a program that hangs delays no failover. */
export class ServerChecks {
  private readonly observed = new Map<MailProgram, Observed>();

  constructor(
    private readonly paths: MailPaths,
    private readonly clock: Clock,
    private readonly kill: (program: MailProgram) => Promise<void>,
  ) {}

  async isAnswering(program: MailProgram): Promise<boolean> {
    const { milterSocket, postfixCheck, authSocket, lmtpSocket } = this.paths;
    if (program === 'rspamd') return converse(milterSocket, MILTER_OPTIONS, /^.{4}O/s);
    if (program === 'postfix') return converse(postfixCheck, '', /^220 /);
    return (await converse(authSocket, '', /^VERSION\t/)) && converse(lmtpSocket, '', /^220 /);
  }

  /** Starts a check if one is due, and returns what the earlier checks have found. Null if the program works. */
  check(program: MailProgram): { readonly isStarting: boolean; readonly reason: string } | null {
    const nowMs = this.clock.monotonicMs();
    const observed = this.observed.get(program) ?? { hasAnswered: false, silentSinceMs: nowMs, dueAtMs: nowMs };
    this.observed.set(program, observed);
    if (observed.dueAtMs <= nowMs) void this.ask(program, observed);
    const title = PROGRAM_TITLES[program];
    if (!observed.hasAnswered) return { isStarting: true, reason: `${title} is starting.` };
    const isSilent = nowMs - (observed.silentSinceMs ?? nowMs) >= SILENCE_MS.reported;
    return isSilent ? { isStarting: false, reason: `${title} does not answer.` } : null;
  }

  noteAnswer(program: MailProgram): void {
    this.observed.set(program, {
      hasAnswered: true,
      silentSinceMs: null,
      dueAtMs: this.clock.monotonicMs() + CHECK_MS,
    });
  }

  forget(program: MailProgram): void {
    this.observed.delete(program);
  }

  private async ask(program: MailProgram, observed: Observed): Promise<void> {
    const askedAtMs = this.clock.monotonicMs();
    observed.dueAtMs = Infinity;
    const isAnswering = await this.isAnswering(program);
    if (this.observed.get(program) !== observed) return;
    if (isAnswering) {
      this.noteAnswer(program);
      return;
    }
    observed.dueAtMs = askedAtMs;
    observed.silentSinceMs ??= askedAtMs;
    if (askedAtMs - observed.silentSinceMs < SILENCE_MS[observed.hasAnswered ? 'killed' : 'killedAtStart']) return;
    Object.assign(observed, { hasAnswered: true, silentSinceMs: askedAtMs - SILENCE_MS.reported });
    await this.kill(program).catch(() => undefined);
  }
}
