import type { Socket } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import { closeServers, probePort, streamServer } from '../../testing/little-servers.js';
import { COMMANDS, decodeHeader, decodePdu, encodePdu } from '#libs/smpp';

interface Wish {
  readonly bindStatus?: number;
  readonly silentAt?: number;
  readonly asksFirst?: boolean;
  readonly nack?: boolean;
}

/** An SMSC that answers each request with the matching response. */
function serve(seen: { command: number; body: string }[], wish: Wish): (socket: Socket) => void {
  return (socket) => {
    let pending = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 16 && pending.length >= decodeHeader(pending).length) {
        const { length, command: id } = decodeHeader(pending);
        const { command, sequence } = decodePdu(pending.subarray(0, length));
        seen.push({ command: id, body: pending.toString('latin1', 16, length) });
        pending = pending.subarray(length);
        if (id === wish.silentAt) continue;
        if (command !== 'bind_transceiver' && command !== 'enquire_link' && command !== 'unbind') continue;
        if (wish.asksFirst === true) socket.write(encodePdu({ command: 'enquire_link', sequence: 77 }));
        if (wish.nack === true) socket.write(encodePdu({ command: 'generic_nack', sequence, status: 3 }));
        const status = command === 'bind_transceiver' ? (wish.bindStatus ?? 0) : 0;
        const body = command === 'bind_transceiver' ? { systemId: 'centre' } : {};
        socket.write(encodePdu({ command: `${command}_resp`, sequence, status, body }));
      }
    });
  };
}

describe('an SMPP check', () => {
  afterEach(closeServers);
  const check = { kind: 'smpp', systemId: 'probe', password: 's3cret', systemType: 'x' };
  const run = async (wish: Wish, changes: object = {}) => {
    const seen: { command: number; body: string }[] = [];
    const result = await probePort(await streamServer(serve(seen, wish)), { ...check, ...changes });
    return { seen, result };
  };

  it('binds, sends enquire_link and unbinds', async () => {
    const { seen, result } = await run({});
    expect(result).toMatchObject({ ok: true });
    expect(result.reason).toMatch(/accepted the bind of probe and answered enquire_link$/);
    expect(seen.map(({ command }) => command)).toEqual([
      COMMANDS.bind_transceiver,
      COMMANDS.enquire_link,
      COMMANDS.unbind,
    ]);
    expect(seen[0]?.body).toBe('probe\0s3cret\0x\x004\0\0\0');
    expect(result.raw).not.toContain('s3cret');
    expect(result.raw).not.toContain(Buffer.from('s3cret').toString('hex'));
  });

  it('answers requests that the SMSC sends during the check', async () => {
    const { seen, result } = await run({ asksFirst: true });
    expect(result.ok).toBe(true);
    expect(seen.map(({ command }) => command)).toContain(COMMANDS.enquire_link_resp);
  });

  it.each([
    [{ bindStatus: 0x0e }, /answered "wrong password" to bind_transceiver$/],
    [{ bindStatus: 0x400 }, /answered "command_status 0x00000400"/],
    [{ nack: true }, /answered "generic_nack: command is not known"/],
    [{ silentAt: COMMANDS.enquire_link }, /in 300 ms after enquire_link$/],
  ] as readonly [Wish, RegExp][])('is bad with %j', async (wish, reason) => {
    const { result } = await run(wish, wish.silentAt === undefined ? {} : { timeoutMs: 300 });
    expect(result.ok).toBe(false);
    expect(result.reason).toMatch(reason);
  });

  it('fails on another protocol and on a closed port', async () => {
    const web = await streamServer((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    expect((await probePort(web, check)).reason).toMatch(/something that is not SMPP to bind_transceiver$/);
    expect((await probePort(await freePort(), check)).reason).toMatch(/^connection refused/);
  });
});
