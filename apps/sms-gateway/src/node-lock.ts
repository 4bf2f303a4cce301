import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * Keeps a second gateway of the same node from starting, because opening a spool changes its files. The lock is an
 * abstract Unix socket, which ends with its process.
 */
export class NodeLock {
  private readonly server = createServer((socket) => socket.destroy()).unref();

  async acquire(machineId: string): Promise<void> {
    try {
      await once(this.server.listen(`\0directorate-sms-gateway-${machineId}`), 'listening');
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EADDRINUSE')) throw error;
      throw new Error('this node already runs an SMS gateway', { cause: error });
    }
  }

  release(): void {
    this.server.close();
  }
}
