/** Counts what the front page of WordPress costs on NFS. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { PROJECT } from '../../../lab/src/install/wishes.js';
import { LOGIN_COOKIE } from '../clients/visitor.js';
import { BLOG, MOUNT_POINT } from './blog.js';

const PROGRAM = join(PROJECT, 'test/whole-cluster/nfs/count-operations.php');
/** Without GETATTR, whose number depends on how long a page takes. */
const MOST_OPERATIONS = 180;
const WARMING_PAGES = 5;
const COUNTED_PAGES = 11;
/** Longer than the mount caches attributes, so that a page cannot read the store without being counted. */
const CACHED_PAUSE_MS = 1300;

interface Sample {
  /** The response's status line and headers. */
  readonly head: string;
  readonly text: string;
  readonly ms: number;
  readonly operations: Readonly<Record<string, number>>;
}

async function requestPages(server: Machine, cookie: string, count: number, pauseMs = 0): Promise<Sample[]> {
  const command = `php -n -- ${MOUNT_POINT} ${BLOG.domain} '${cookie}' ${count} ${pauseMs}`;
  const samples = JSON.parse(await server.run(command, { stdin: await readFile(PROGRAM, 'utf8') })) as Sample[];
  for (const { head, text } of samples) {
    const isWhole = /^\S+ 200 /.test(head) && text.includes('Hello world!') && text.includes('</html>');
    expect(isWhole, `This is not the front page: ${head}\n${text.slice(-500)}`);
  }
  return samples;
}

const countAll = ({ operations }: Sample): number => Object.values(operations).reduce((sum, count) => sum + count, 0);
const countWithoutGetattr = (sample: Sample): number => countAll(sample) - (sample.operations['GETATTR'] ?? 0);
const isHit = ({ head }: Sample): boolean => /^X-Page-Cache: HIT$/im.test(head);

function describe(sample: Sample): string {
  const { GETATTR = 0, ...others } = sample.operations;
  const kinds = Object.entries(others).map(([name, count]) => `${name} ${count}`);
  return `${countWithoutGetattr(sample)} operations (${kinds.join(', ')}) and ${GETATTR} GETATTR, in ${sample.ms} ms`;
}

/** The agent and cron jobs use the same mount now and then. They can only raise a count, so the median is judged. */
export async function countUncachedPages(server: Machine, say: (line: string) => void): Promise<void> {
  const samples = await requestPages(server, LOGIN_COOKIE, WARMING_PAGES + COUNTED_PAGES);
  expect(!samples.some(isHit), 'A visitor with a cookie got a page from the cache.');
  const warm = samples.slice(WARMING_PAGES).sort((one, other) => countWithoutGetattr(one) - countWithoutGetattr(other));
  const [cold, median] = [samples[0], warm[COUNTED_PAGES >> 1]];
  expect(cold !== undefined && median !== undefined, 'Some pages were not counted.');
  say(`    a cold page: ${describe(cold)}`);
  say(`    a warm page: ${describe(median)}; the median of ${warm.map(countWithoutGetattr).join(', ')}`);
  expect(countWithoutGetattr(median) > 0, 'The counters do not show what PHP does.');
  expect(countWithoutGetattr(median) <= MOST_OPERATIONS, `A warm page costs more than ${MOST_OPERATIONS} operations.`);
}

/** An operation that a cached page needs would be in every sample, and those of other programs are only in some. */
export async function countCachedPages(server: Machine, say: (line: string) => void): Promise<void> {
  const samples = await requestPages(server, '', WARMING_PAGES + COUNTED_PAGES, CACHED_PAUSE_MS);
  const counts = samples.filter(isHit).map(countAll);
  expect(counts.length >= COUNTED_PAGES, `Only ${counts.length} pages came from the cache: ${samples.at(-1)?.head}`);
  say(`    cached pages: ${counts.join(', ')} operations, with GETATTR and with those of other programs`);
  expectEqual(Math.min(...counts), 0, 'the operations of a cached page');
}
