import { createReadStream, existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { MailTraceAnswer } from '#libs/contracts';
import { type MailPaths, MessageTrace } from '#libs/mail';
import { oneLine } from '../shared/one-line.js';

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
