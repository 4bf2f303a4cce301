import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { withDatabase } from './database.js';

function encodeRefusal(sqlState: string, message: string): Buffer {
  const packet = Buffer.from(`E....SFATAL\0C${sqlState}\0M${message}\0\0`);
  packet.writeInt32BE(packet.length - 1, 1);
  return packet;
}

it('waits while PostgreSQL recovers from a power cut, and reports any other refusal at once', async () => {
  const refusals = [
    encodeRefusal('57P03', 'the database system is starting up'),
    encodeRefusal('57P03', 'the database system is not yet accepting connections'),
    encodeRefusal('3D000', 'database "shop" does not exist'),
    encodeRefusal('53300', 'too many clients'),
  ];
  const server = createServer((socket) => socket.once('data', () => socket.end(refusals.shift() ?? '')));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const config = readManagerConfig({
    DATABASE_URL: `postgres://u@127.0.0.1:${port}/shop?sslmode=disable`,
    REDIS_URL: 'unix:///none',
  });
  const owner = { name: 'tester', uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0 };

  await expect(withDatabase(config, owner, () => Promise.resolve())).rejects.toThrow('does not exist');
});
