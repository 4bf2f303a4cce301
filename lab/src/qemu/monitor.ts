import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { LabError } from '../errors.js';

interface Reply {
  readonly return?: unknown;
  readonly error?: { readonly desc: string };
}

/** Queries QEMU itself, without the guest, by the QEMU Machine Protocol (qemu-qmp-ref(7)). It takes one query at a time. */
export class Monitor {
  private lines: AsyncIterator<string, undefined> | undefined;

  constructor(private readonly socket: Duplex) {
    // The socket fails when QEMU is killed. A query that is waiting then fails too.
    socket.on('error', () => undefined);
  }

  /** The number of instructions that the guest has executed. QEMU counts them only with `-icount`. */
  async countInstructions(): Promise<number> {
    const { icount } = (await this.execute('query-replay')) as { icount: number };
    return icount;
  }

  private async execute(command: string): Promise<unknown> {
    if (this.lines === undefined) {
      this.lines = createInterface({ input: this.socket })[Symbol.asyncIterator]();
      await this.execute('qmp_capabilities');
    }
    this.socket.write(`${JSON.stringify({ execute: command })}\n`);
    // QEMU's greeting and its events arrive between the replies.
    for (;;) {
      const { value: line } = await this.lines.next();
      if (line === undefined) throw new LabError('lab-guest-gone', 'QEMU has closed its monitor.');
      const reply = JSON.parse(line) as Reply;
      if (reply.error !== undefined) throw new Error(`QEMU refused ${command}: ${reply.error.desc}`);
      if (reply.return !== undefined) return reply.return;
    }
  }
}
