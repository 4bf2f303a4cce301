import { createReadStream, existsSync } from 'node:fs';
import { copyFile, stat, truncate } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { MailTraceAnswer } from '#libs/contracts';
import { type MailPaths, MessageTrace } from '#libs/mail';
import { oneLine } from '../shared/one-line.js';

const LOG_MAX_BYTES = 32 * 2 ** 20;

/** Keeps one earlier part of each log. The programs append, so they need no signal after their log was emptied. */
export async function rotateMailLogs({ postfixLog, dovecotLog, rspamdLog }: MailPaths): Promise<void> {
  for (const log of [postfixLog, dovecotLog, rspamdLog]) {
    if (((await stat(log).catch(() => null))?.size ?? 0) < LOG_MAX_BYTES) continue;
    // On a full disk the copy fails, and emptying the log matters even more.
    await copyFile(log, `${log}.1`).catch(() => undefined);
    await truncate(log);
  }
}

/** Returns what this node has logged about the messages that mention a text, such as an address or a Message-ID. */
export async function traceMessages({ postfixLog }: MailPaths, text: string, now: Date): Promise<MailTraceAnswer> {
  const trace = new MessageTrace(text, now);
  const forEachLine = async (onLine: (line: string) => void): Promise<void> => {
    for (const log of [`${postfixLog}.1`, postfixLog].filter((path) => existsSync(path)))
      for await (const line of createInterface({ input: createReadStream(log) })) onLine(line);
  };
  await forEachLine((line) => trace.noteQueueId(line));
  await forEachLine((line) => trace.collect(line));
  return { lines: trace.list().map((line) => ({ at: line.at, text: oneLine(line.text, 400) })) };
}
