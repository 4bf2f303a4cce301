import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { databaseClient } from './database-client.js';

function message(type: string, body: string): Buffer {
  const head = Buffer.alloc(5, type);
  head.writeUInt32BE(body.length + 4, 1);
  return Buffer.concat([head, Buffer.from(body)]);
}

const ACCEPTED = Buffer.concat([message('R', '\0\0\0\0'), message('Z', 'I')]);
const SHUTTING_DOWN = message('E', 'SFATAL\0C57P01\0Mterminating connection due to administrator command\0\0');

it('survives a server that accepts a connection and shuts down in the same instant', async () => {
  const server = createServer((socket) => {
    socket.once('data', () => socket.end(Buffer.concat([ACCEPTED, SHUTTING_DOWN])));
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const { database } = readManagerConfig({
    DATABASE_URL: `postgres://u@127.0.0.1:${port}/shop?sslmode=disable`,
    REDIS_URL: 'unix:///none',
  });
  const uncaught: string[] = [];
  process.setUncaughtExceptionCaptureCallback((error) => uncaught.push((error as Error).message));
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));

  const pool = new pg.Pool({ Client: databaseClient(database) });
  await expect(pool.query('SELECT 1')).rejects.toThrow(/connection/i);
  await pool.end();
  expect(uncaught).toEqual([]);
});
