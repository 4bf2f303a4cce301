/**
 * The demo's client. It sends requests one at a time, each on a new connection, and prints a line for each. Usage:
 * `node visitor.js URL COUNT HOST PAUSE_MS TIMEOUT_MS`
 */
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Visit } from './visits.js';

const [url = '', count = '1', host = '', pauseMs = '0', timeoutMs = '5000'] = process.argv.slice(2);

function visit(): Promise<Visit> {
  return new Promise((resolve) => {
    const fail = (failure: string): void => resolve({ answer: null, failure });
    const call = get(url, { agent: false, timeout: Number(timeoutMs), headers: { host } }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => (text += chunk));
      response.on('error', (error) => fail(error.message));
      response.on('end', () => {
        const [answer = '', ...rest] = text.trim().split('\n');
        if (response.statusCode === 200) resolve({ answer, headline: rest.join(' '), failure: null });
        else fail(`status ${String(response.statusCode)}`);
      });
    });
    call.on('timeout', () => call.destroy(new Error(`no answer within ${timeoutMs} ms`)));
    call.on('error', (error) => fail(error.message));
  });
}

for (let number = 0; number < Number(count); number += 1) {
  process.stdout.write(`${JSON.stringify(await visit())}\n`);
  await sleep(Number(pauseMs));
}
