/**
 * The demo's client. It sends requests one at a time, each on a new connection, and prints a line for each. Usage:
 * `node visitor.js URL COUNT HOST PAUSE_MS TIMEOUT_MS`
 */
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { BLOG_DOMAIN } from './topology.js';
import type { Visit } from './visits.js';

const [url = '', count = '1', host = '', pauseMs = '0', timeoutMs = '5000'] = process.argv.slice(2);

/** On the blog, each visit posts a comment. */
function createComment(): string | null {
  if (host !== BLOG_DOMAIN) return null;
  const comment = `Posted at ${new Date().toISOString()}`;
  return new URLSearchParams({
    demo: '1',
    comment_post_ID: '1',
    author: 'Visitor',
    email: 'visitor@blog.example',
    comment,
  }).toString();
}

function visit(): Promise<Visit> {
  return new Promise((resolve) => {
    const fail = (failure: string): void => resolve({ answer: null, failure });
    const comment = createComment();
    const target =
      comment === null
        ? { headers: { host } }
        : {
            method: 'POST',
            path: '/wp-comments-post.php',
            headers: { host, 'content-type': 'application/x-www-form-urlencoded' },
          };
    const call = request(url, { agent: false, timeout: Number(timeoutMs), ...target }, (response) => {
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
    call.end(comment);
  });
}

for (let number = 0; number < Number(count); number += 1) {
  process.stdout.write(`${JSON.stringify(await visit())}\n`);
  await sleep(Number(pauseMs));
}
