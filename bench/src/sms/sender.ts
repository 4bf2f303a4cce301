/** Sends messages by SMPP. usage: sender.js PORT LOAD; takes a `Load` and prints a `Measured`, both as JSON. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { encodeText, Session } from '#libs/smpp';

export interface Load {
  readonly connections: number;
  readonly window: number;
  /** Before anything is measured. */
  readonly warmSeconds?: number;
  /** It ends after so many measured seconds, or after so many messages. */
  readonly seconds?: number;
  readonly messages?: number;
  /** By the clock, whatever the answers do; without it each answer is followed by the next message. */
  readonly perSecond?: number;
}

export interface Measured {
  readonly perSecond: number;
  readonly p99Ms: number;
  readonly longestMs: number;
}

const port = Number(process.argv[2]);
const load = JSON.parse(process.argv[3] ?? '') as Load;
const { connections, window, warmSeconds = 0, seconds = Infinity, messages = Infinity } = load;

const sessions = await Promise.all(
  Array.from({ length: connections }, async () => {
    const session = new Session(connect({ port, host: '127.0.0.1', noDelay: true }), { window });
    const { status } = await session.request('bind_transmitter', { systemId: 'bench', password: 'bench' });
    if (status !== 0) throw new Error(`the bind was refused with command_status ${status}`);
    return session;
  }),
);
const fromMs = performance.now() + warmSeconds * 1000;
const endMs = fromMs + seconds * 1000;
const times: number[] = [];
let next = 0;

/** Its time counts from when it was due, so that a gateway that holds the sender up gains nothing by it. */
async function send(session: Session, dueMs: number): Promise<void> {
  next += 1;
  const text = `Your code is ${String(next).padStart(8, '0')}. It is good for ten minutes. Never give it to anybody.`;
  const { status } = await session.request('submit_sm', {
    source: { ton: 5, npi: 0, address: 'Shop' },
    destination: { ton: 1, npi: 1, address: `4477009${String(next % 100_000).padStart(5, '0')}` },
    shortMessage: encodeText(text, 'gsm7'),
  });
  if (status !== 0) throw new Error(`refused with command_status ${status}`);
  if (dueMs >= fromMs) times.push(performance.now() - dueMs);
}

const goesOn = (atMs: number): boolean => atMs < endMs && next < messages;

async function byAnswers(session: Session): Promise<void> {
  for (let nowMs = performance.now(); goesOn(nowMs); nowMs = performance.now()) await send(session, nowMs);
}

async function byClock(session: Session, stepMs: number): Promise<void> {
  const sent: Promise<void>[] = [];
  for (let dueMs = performance.now(); goesOn(dueMs); dueMs += stepMs) {
    while (performance.now() < dueMs) await sleep(1);
    sent.push(send(session, dueMs));
  }
  for (const one of sent.reverse()) await one;
}

await Promise.all(
  sessions.flatMap((session) =>
    load.perSecond === undefined
      ? Array.from({ length: window }, () => byAnswers(session))
      : [byClock(session, (1000 * connections) / load.perSecond)],
  ),
);
const perSecond = Math.round((times.length * 1000) / (performance.now() - fromMs));
const sorted = Float64Array.from(times).sort();
const [p99Ms, longestMs] = [sorted[Math.floor(sorted.length * 0.99)], sorted.at(-1)];
if (p99Ms === undefined || longestMs === undefined) throw new Error('No message was answered in the measured time');
console.log(JSON.stringify({ perSecond, p99Ms, longestMs } satisfies Measured));
process.exit(0);
