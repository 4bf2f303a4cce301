import { readdir, readFile } from 'node:fs/promises';
import type { CommandRunner } from '../command/command-runner.js';

const SWITCHES = '/sys/kernel/sunrpc/xprt-switches';
/**
 * A write waits while the kernel tries to connect, and the kernel does not always wake it afterwards. A new write then
 * succeeds sooner than the waiting one.
 */
const WRITE_MS = 3000;

/** The connections of the kernel's NFS client. Linux 5.14 and later can change their server address. */
export class NfsTransports {
  constructor(
    private readonly runner: CommandRunner,
    private readonly switches: string = SWITCHES,
  ) {}

  async redirect(from: string, to: string): Promise<void> {
    for (const group of await readdir(this.switches)) {
      for (const transport of await readdir(`${this.switches}/${group}`).catch(() => [])) {
        const path = `${this.switches}/${group}/${transport}/dstaddr`;
        if ((await readFile(path, 'utf8').catch(() => '')).trim() !== from) continue;
        // Write from a child process, which can be killed while it waits.
        await this.runner.run({ program: 'tee', args: [path], stdin: `${to}\n`, timeoutMs: WRITE_MS });
      }
    }
  }
}
