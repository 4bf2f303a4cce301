import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { againstBar, type Bench, type BenchPlace, type Comparison, inRounds } from '../bench.js';
import { Kannel } from '../../../test/shared/servers/kannel.js';
import { SmsPlace, withProvider } from './sms-place.js';

const SECONDS = 3;
/**
 * The warm-up is a number of messages rather than a time, because V8 optimises code after it has run often enough,
 * however slow the machine is.
 */
const WARM_MESSAGES = 30_000;
const P99_MS = 20;
/**
 * A response that takes longer than this counts as a stall. A server that waits for a timer when its client's window is
 * full, as Kannel's opensmppbox does, stalls for a second.
 */
const STALL_MS = 100;
const TEXT = 'Your code is 12345678. It is good for ten minutes. Never give it to anybody.';
const POST = `wrk.method = "POST"
wrk.headers["content-type"] = "application/json"
wrk.headers["authorization"] = "Basic ${Buffer.from('bench:bench').toString('base64')}"
wrk.body = '${JSON.stringify({ to: '+447700900123', from: 'Shop', text: TEXT })}'`;

/** Runs wrk, and returns the answered requests per second. Every request must be accepted. */
async function wrk(seconds: number, target: readonly string[]): Promise<number> {
  const args = ['--threads', '1', '--connections', '64', '--duration', `${seconds}s`, ...target];
  const { stdout } = await promisify(execFile)('wrk', args);
  if (stdout.includes('Non-2xx')) throw new Error(`Requests were refused:\n${stdout}`);
  return Number(/Requests\/sec:\s+([\d.]+)/.exec(stdout)?.[1]);
}

async function requests(url: string, script: readonly string[] = []): Promise<number> {
  for (let [answered, second] = [0, 0]; answered < WARM_MESSAGES; second += 1) {
    if (second === 60) throw new Error(`Only ${answered} requests were answered in a minute`);
    answered += await wrk(1, [...script, url]);
  }
  return wrk(SECONDS, [...script, url]);
}

type Round = Readonly<Record<'kannel' | 'smpp' | 'http' | 'p99Ms' | 'longestMs', number>>;

async function measure({ projectDir, say }: BenchPlace, provider: number, script: string): Promise<Round> {
  const peer = await Kannel.start(provider);
  const kannel = await requests(`${peer.url}&from=Shop&to=447700900123&text=${encodeURIComponent(TEXT)}`).finally(() =>
    peer.stop(),
  );
  const place = await SmsPlace.start(projectDir, provider);
  try {
    await place.send({ connections: 4, window: 100, messages: WARM_MESSAGES });
    const wide = { connections: 4, window: 100, warmSeconds: 1, seconds: SECONDS };
    const { perSecond: smpp } = await place.send(wide);
    const behindMs = await place.drain();
    const http = await requests(`http://127.0.0.1:${place.http}/messages`, ['--script', script]);
    await place.drain();
    const { perSecond: narrow, longestMs } = await place.send({ connections: 1, window: 10, seconds: 1 });
    const { p99Ms } = await place.send({ ...wide, perSecond: smpp / 2 });
    await place.drain();
    const bySmpp = `${smpp} by SMPP (all sent ${behindMs} ms later; at half of it 99 % in ${p99Ms.toFixed(1)} ms)`;
    say(`${bySmpp}, ${narrow} with a window of 10, ${Math.round(http)} by HTTP; Kannel ${Math.round(kannel)}`);
    return { kannel, smpp, http, p99Ms, longestMs };
  } finally {
    await place.stop();
  }
}

async function run(place: BenchPlace): Promise<readonly Comparison[]> {
  const script = join(place.stateDir, 'post.lua');
  await writeFile(script, POST);
  const rounds = await withProvider((provider) => inRounds(() => measure(place, provider, script)));
  const all = (figure: keyof Round): number[] => rounds.map((round) => round[figure]);
  const thousand = (way: keyof Round): number[] => all(way).map((perSecond) => 1_000_000 / perSecond);
  const kannel = { unit: 'ms', peer: thousand('kannel'), peerName: 'Kannel 1.4.5, HTTP, store in a file' } as const;
  return [
    { ...kannel, name: 'sms-smpp-in', ours: thousand('smpp'), maxRatio: 0.5 },
    { ...kannel, name: 'sms-http-in', ours: thousand('http'), maxRatio: 1 },
    againstBar({ name: 'sms-accept-p99', unit: 'ms', ours: all('p99Ms') }, P99_MS, 'p99 at half load'),
    againstBar({ name: 'sms-window-10', unit: 'ms', ours: all('longestMs') }, STALL_MS, 'the longest wait'),
  ];
}

export const smsIn: Bench = {
  name: 'sms-in',
  about: 'a thousand messages from clients, stored durably and sent to a provider, and how long an answer takes',
  run,
};
