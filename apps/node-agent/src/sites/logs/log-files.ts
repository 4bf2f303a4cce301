import { mkdir, open, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { LOG_LINE_MAX_LENGTH, type SiteLog, type SiteLogLine, type SiteLogQuestion } from '#libs/contracts';
import { apacheNameOf, parseApacheLine, parsePhpLine, type LogEntry } from '#libs/sites';
import { oneLine } from '../../shared/one-line.js';
import { withFile } from './followed-log.js';

const MIB = 1024 * 1024;
/** A log is rotated when it exceeds this size, and one old file is kept. */
const ROTATE_BYTES = { access: 2 * MIB, error: MIB / 2 } as const;
/** Only the end of a file is searched, because a site can write a lot to its PHP log before that is truncated. */
const SEARCH_BYTES = 4 * MIB;
/** nginx's workers buffer their lines, so a log is only roughly in order. */
const DISORDER_MS = 10_000;
const LINES_PER_TURN = 5000;

export type CollectedLog = keyof typeof ROTATE_BYTES;

interface LogFile {
  readonly log: SiteLog;
  readonly path: string;
  readonly parse: (line: string) => LogEntry | null;
}

/** The logs of each site on this node. Each has a size limit of its own, so a site can only displace its own lines. */
export class LogFiles {
  private readonly sitesDirectory: string;

  /** `directory` is nginx's log directory. PHP-FPM and Apache write their own logs into `php` there. */
  constructor(private readonly directory: string) {
    this.sitesDirectory = join(directory, 'sites');
  }

  async append(user: string, log: CollectedLog, entries: readonly LogEntry[]): Promise<void> {
    const path = join(this.sitesDirectory, user, `${log}.log`);
    const file = await open(path, 'a', 0o600).catch(async () => {
      await mkdir(join(this.sitesDirectory, user), { recursive: true, mode: 0o700 });
      return open(path, 'a', 0o600);
    });
    try {
      await file.appendFile(entries.map(({ atMs, text }) => `${atMs} ${text}\n`).join(''));
      if ((await file.stat()).size > ROTATE_BYTES[log]) await rename(path, `${path}.1`);
    } finally {
      await file.close();
    }
  }

  /** Deletes the logs of all sites except these. */
  async keep(users: ReadonlyMap<string, unknown>): Promise<void> {
    for (const user of await readdir(this.sitesDirectory).catch(() => [])) {
      if (!users.has(user)) await rm(join(this.sitesDirectory, user), { recursive: true, force: true });
    }
  }

  /** Returns the newest lines that match, oldest first. */
  async search(user: string, question: SiteLogQuestion): Promise<SiteLogLine[]> {
    const lines: SiteLogLine[] = [];
    for (const file of this.listFiles(user))
      if (question.logs.includes(file.log)) lines.push(...(await this.searchFile(file, question)));
    return lines.sort((one, other) => one.atMs - other.atMs).slice(-question.limit);
  }

  private listFiles(user: string): LogFile[] {
    return [
      { log: 'access', path: join(this.sitesDirectory, user, 'access.log'), parse: parseCollectedLine },
      { log: 'error', path: join(this.sitesDirectory, user, 'error.log'), parse: parseCollectedLine },
      { log: 'error', path: join(this.directory, 'php', `${apacheNameOf(user)}.log`), parse: parseApacheLine },
      { log: 'php', path: join(this.directory, 'php', `${user}.log`), parse: parsePhpLine },
    ];
  }

  private async searchFile({ log, path, parse }: LogFile, question: SiteLogQuestion): Promise<SiteLogLine[]> {
    const { afterMs, untilMs, limit } = question;
    const search = question.search.toLowerCase();
    const found: SiteLogLine[] = [];
    for await (const lines of readBackwards([path, `${path}.1`])) {
      for (const entry of lines.flatMap((line) => parse(line) ?? [])) {
        if (found.length === limit || entry.atMs < afterMs - DISORDER_MS) return found.reverse();
        if (entry.atMs <= afterMs || entry.atMs > untilMs || !entry.text.toLowerCase().includes(search)) continue;
        found.push({ atMs: entry.atMs, log, text: oneLine(entry.text, LOG_LINE_MAX_LENGTH) });
      }
    }
    return found.reverse();
  }
}

function parseCollectedLine(line: string): LogEntry | null {
  const time = /^\d{1,15}(?= )/.exec(line)?.[0];
  return time === undefined ? null : { atMs: Number(time), text: line.slice(time.length + 1) };
}

/** Yields the lines of these files in batches, newest first, and lets the agent's other work run in between. */
async function* readBackwards(paths: readonly string[]): AsyncIterable<string[]> {
  for (const path of paths) {
    const text = await withFile(path, async (file) => {
      const { size } = await file.stat();
      const length = Math.min(size, SEARCH_BYTES);
      const { buffer, bytesRead } = await file.read({ buffer: Buffer.allocUnsafe(length), position: size - length });
      return buffer.toString('utf8', 0, bytesRead);
    });
    for (let end = text?.length ?? 0; text !== null && end > 0;) {
      const lines: string[] = [];
      while (end > 0 && lines.length < LINES_PER_TURN) {
        const start = text.lastIndexOf('\n', end - 1);
        lines.push(text.slice(start + 1, end));
        end = start;
      }
      yield lines;
      await nextTurn();
    }
  }
}
