/**
 * Mail clients, as a program of their own, because they run in another network namespace.
 * Usage: imap-clients.js logins|sessions HOST COUNT PASSWORD ADDRESS…
 *
 * `logins` logs in, opens INBOX and logs out, and prints the milliseconds for each login. `sessions` prints a line when all
 * sessions are idle, waits for the end of its input, and prints how many of them no longer answer.
 */
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { connect, createSecureContext } from 'node:tls';

const CLIENTS_AT_ONCE = 16;

const [mode, host = '', countText, password = '', ...addresses] = process.argv.slice(2);
const count = Number(countText);
const secureContext = createSecureContext();

/** Sends a line, and resolves at the next answer that is not just information. */
type Session = (line: string) => Promise<void>;

async function logIn(index: number): Promise<Session> {
  const socket = connect({ host, port: 993, secureContext, rejectUnauthorized: false }).setNoDelay();
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  await lines.next();
  const session: Session = async (line) => {
    socket.write(`${line}\r\n`);
    let answer = '* ';
    while (answer.startsWith('* ')) answer = (await lines.next()).value ?? 'no answer';
    if (!/^(a OK|\+ )/.test(answer)) throw new Error(answer);
  };
  await session(`a LOGIN ${addresses[index % addresses.length]} "${password}"`);
  await session('a SELECT INBOX');
  return session;
}

async function forEachIndex(work: (index: number) => Promise<void>): Promise<void> {
  let next = 0;
  const keepWorking = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: CLIENTS_AT_ONCE }, keepWorking));
}

if (mode === 'logins') {
  const beganMs = performance.now();
  await forEachIndex(async (index) => (await logIn(index))('a LOGOUT'));
  console.log((performance.now() - beganMs) / count);
} else {
  const idle: Session[] = [];
  const open = (index: number): Promise<unknown> =>
    logIn(index).then((session) => session('a IDLE').then(() => idle.push(session)));
  await forEachIndex((index) => open(index).then(() => undefined, console.error));
  console.log('idle');
  await text(process.stdin);
  const answers = await Promise.allSettled(idle.map((session) => session('DONE').then(() => session('a LOGOUT'))));
  console.log(count - answers.filter(({ status }) => status === 'fulfilled').length);
}
