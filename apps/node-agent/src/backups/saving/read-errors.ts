import { Readable } from 'node:stream';
import { getSystemErrorMap } from 'node:util';
import { z } from 'zod';
import { hasExitedWith, pipeProgram } from '#libs/host';

/** The file was deleted or replaced during the backup, or restic has stored it again because the repository lacked it. */
const HARMLESS =
  /(no such file or directory|not a directory|is a directory|too many (levels of )?symbolic links( encountered)?|storing the file again|refusing to archive|to try to repair it)$|^readlink .*invalid argument$/i;
const MAX_UNEXPLAINED = 10_000;
const PROBE_MS = 600_000;

const reportedError = z.object({
  during: z.literal('archival'),
  item: z.string(),
  /** restic 0.14 has no message. It prints the fields of a failed system call, and nothing for other errors. */
  error: z.object({
    message: z.string().optional(),
    Op: z.string().optional(),
    Err: z.number().optional().catch(undefined),
  }),
});

/** Sorts the errors of `restic backup --json`, whose exit status is the same for a deleted file and a failing disk. */
export class ReadErrors {
  private readonly reasons = new Map<string, string>();
  private readonly unexplained: string[] = [];

  constructor(private readonly root: string) {}

  addLine(line: string): void {
    const { data } = reportedError.safeParse(parseJson(line));
    if (data === undefined) return;
    const { message, Op: call, Err: errno } = data.error;
    if (message !== undefined) this.add(data.item, message);
    else if (errno !== undefined)
      this.add(data.item, `${call} ${data.item}: ${getSystemErrorMap().get(-errno)?.[1] ?? `error ${errno}`}`);
    else if (this.unexplained.length < MAX_UNEXPLAINED) this.unexplained.push(data.item);
  }

  /** Returns the first error in each directory of the root, by the directory's name. */
  async list(guard: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (this.unexplained.length > 0) await this.probeDirectories(guard);
    return this.reasons;
  }

  /** restic 0.14 does not say why it could not list a directory, so this tries again. */
  private async probeDirectories(guard: readonly string[]): Promise<void> {
    const [program, ...args] = [...guard, 'find', '-files0-from', '-', '-maxdepth', '1'];
    await pipeProgram({
      program,
      args,
      input: Readable.from(this.unexplained.map((path) => `${path}\0`)),
      onErrorLine: (line) => this.add(/'(.*)'/.exec(line)?.[1] ?? '', line.replace('find: ', '')),
      signal: AbortSignal.timeout(PROBE_MS),
    }).catch((error: unknown) => {
      if (!hasExitedWith(error, 1)) throw error;
    });
  }

  private add(path: string, reason: string): void {
    if (HARMLESS.test(reason)) return;
    const [name = ''] = path.startsWith(`${this.root}/`) ? path.slice(this.root.length + 1).split('/') : [path];
    if (!this.reasons.has(name)) this.reasons.set(name, reason.replaceAll(`${this.root}/`, ''));
  }
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return null;
  }
}
