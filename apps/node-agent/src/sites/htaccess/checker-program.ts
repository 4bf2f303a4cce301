import { connect } from 'node:net';
import { z } from 'zod';
import { checkerSocketOf, type WebPlaces } from '#libs/sites';
import { loadParserProgram } from '../../shared/parser-programs.js';
import type { runChecker } from './checker/run-checker.js';

const ANSWER_MS = 2000;
const warnings = z.array(z.object({ user: z.string(), text: z.string(), usesApache: z.boolean() }));

export type CheckerWarnings = z.infer<typeof warnings>;

/** Renders the script for Node.js that checks the requests of a store's sites. It needs no other file. */
export async function renderCheckerProgram(
  store: string,
  places: Pick<WebPlaces, 'run' | 'www'>,
  nameServers: readonly string[],
): Promise<string> {
  const settings: Parameters<typeof runChecker>[0] = {
    run: places.run,
    www: places.www,
    socket: checkerSocketOf(places, store),
    nameServers,
  };
  return `${await loadParserProgram('runChecker')}\nparser.run(${JSON.stringify(settings)});\n`;
}

/**
 * Asks a store's checker for the sites where it has refused requests as a precaution, such as for a rule that it cannot
 * evaluate. Returns null if the checker does not answer in time.
 */
export function askForWarnings(store: string, places: Pick<WebPlaces, 'run'>): Promise<CheckerWarnings | null> {
  const socket = connect(checkerSocketOf(places, store)).setEncoding('utf8');
  return new Promise<string>((resolve, reject) => {
    let received = '';
    socket.setTimeout(ANSWER_MS, () => reject(new Error('The checker does not answer')));
    socket.on('error', reject).on('close', reject);
    socket.on('data', (chunk: string) => {
      received += chunk;
      const [head = '', body = ''] = received.split('\r\n\r\n');
      if (Buffer.byteLength(body) === Number(/Content-Length: ([1-9]\d*)$/.exec(head)?.[1])) resolve(body);
    });
    socket.write('GET / HTTP/1.1\r\n\r\n');
  })
    .then((body) => warnings.parse(JSON.parse(body)))
    .catch(() => null)
    .finally(() => socket.destroy());
}
