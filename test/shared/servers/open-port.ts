import { connect } from 'node:net';
import { vi } from 'vitest';

const isOpen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(socket.destroy().destroyed));
    socket.on('error', () => resolve(false));
  });

/** Waits until a program accepts connections on this loopback port. */
export async function waitForPort(port: number): Promise<void> {
  await vi.waitUntil(() => isOpen(port), { timeout: 60_000 });
}
