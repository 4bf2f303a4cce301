import { afterEach, describe, expect, it, vi } from 'vitest';
import { freePort } from '#libs/testing';
import { closeServers, probePort, silentPort, streamServer } from '../../testing/little-servers.js';

const check = (changes: object = {}) => ({ kind: 'tcp', ...changes });

describe('a TCP check', () => {
  afterEach(closeServers);

  it('passes when the port is open', async () => {
    const port = await streamServer(() => undefined);
    expect(await probePort(port, check())).toMatchObject({
      ok: true,
      reason: `connected to 127.0.0.1 port ${port}`,
      answer: 'connected',
      raw: null,
    });
  });

  it.each([{}, { expect: 'x' }])('reports a refused connection with the settings %j', async (changes) => {
    const port = await freePort();
    expect(await probePort(port, check(changes))).toMatchObject({
      ok: false,
      reason: `connection refused: 127.0.0.1 port ${port}`,
    });
  });

  describe.each([{}, { expect: 'x' }])('with the settings %j', (changes) => {
    it('calls a server unreachable if its kernel drops attempts to connect', async () => {
      const port = await silentPort();
      const result = await probePort(port, check({ ...changes, timeoutMs: 300 }));
      expect(result).toMatchObject({ ok: false, isUnreachable: true });
    });

    it('calls a server unreachable if it refuses the connection', async () => {
      expect(await probePort(await freePort(), check(changes))).toMatchObject({ ok: false, isUnreachable: true });
    });

    it("does not call a server unreachable because of the director's own fault", async () => {
      const result = await probePort(1, check({ ...changes, sourceAddress: '192.0.2.1' }));
      expect(result).toMatchObject({ ok: false, isUnreachable: false });
    });
  });

  it('does not call a server unreachable if it hangs after accepting the connection', async () => {
    const port = await streamServer(() => undefined);
    const result = await probePort(port, check({ expect: 'x', timeoutMs: 1000 }));
    expect(result).toMatchObject({ ok: false, isUnreachable: false });
  });

  it('uses the source address of the check', async () => {
    const peers: unknown[] = [];
    const port = await streamServer((socket) => {
      peers.push(socket.remoteAddress);
      socket.write('hello');
    });
    const asked = await probePort(port, check({ sourceAddress: '127.0.0.9', expect: '^hello$' }));
    expect([asked.reason, ...peers]).toEqual([expect.stringContaining('hello'), '127.0.0.9']);
  });

  it('uses the source address for a plain connection too', async () => {
    // A plain probe resets its connection, and the kernel no longer reports the peer of a reset connection. The test
    // probes again in that case.
    const peers: unknown[] = [];
    const port = await streamServer((socket) => peers.push(socket.remoteAddress));
    await vi.waitFor(async () => {
      await probePort(port, check({ sourceAddress: '127.0.0.9' }));
      expect(peers).toContain('127.0.0.9');
    });
    expect(peers).not.toContain('127.0.0.1');
  });

  it('reports a source address that the node does not have', async () => {
    expect((await probePort(1, check({ sourceAddress: '192.0.2.1' }))).reason).toMatch(
      /^the source address is not available/,
    );
  });

  it('sends its text and matches the expected response, even if that arrives in pieces', async () => {
    const port = await streamServer((socket) =>
      socket.on('data', (bytes) => {
        socket.write(`+PO`);
        setTimeout(() => socket.write(`NG ${bytes.toString()}`), 20);
      }),
    );
    expect(await probePort(port, check({ send: 'hello', expect: '^\\+PONG hello$' }))).toMatchObject({
      ok: true,
      raw: `* connected to 127.0.0.1 port ${port}\n> hello\n< +PONG hello`,
    });
  });

  it('shows a wrong response when the server closes the connection, and at the timeout', async () => {
    const ending = await streamServer((socket) => socket.end('busy\u001b[31m'));
    expect((await probePort(ending, check({ expect: 'ready' }))).reason).toBe(
      `127.0.0.1 port ${ending} answered "busy\\x1b[31m", in which /ready/ was not found`,
    );
    const waiting = await streamServer((socket) => socket.write('busy'));
    const { ok, reason, latencyMs } = await probePort(waiting, check({ expect: 'ready', timeoutMs: 300 }));
    expect({ ok, reason }).toEqual({
      ok: false,
      reason: `127.0.0.1 port ${waiting} answered "busy", in which /ready/ was not found in 300 ms`,
    });
    expect(latencyMs).toBeGreaterThan(250);
    expect(latencyMs).toBeLessThan(10_000);
  });

  it('reports a timeout and the step after which it occurred', async () => {
    const port = await streamServer(() => undefined);
    expect((await probePort(port, check({ send: 'hello', expect: 'x', timeoutMs: 300 }))).reason).toBe(
      `no answer from 127.0.0.1 port ${port} in 300 ms after what was sent`,
    );
  });

  it.each([
    ['all is well', true],
    ['an ERROR happened', false],
  ])('evaluates %j with an inverted match', async (answer, ok) => {
    const port = await streamServer((socket) => socket.write(answer));
    expect((await probePort(port, check({ expect: 'ERROR', inverse: true, timeoutMs: 1000 }))).ok).toBe(ok);
  });

  it('stops reading at its limit when a server sends without end', async () => {
    const port = await streamServer((socket) => {
      const pour = (): void => {
        if (!socket.destroyed) socket.write('x'.repeat(50_000), pour);
      };
      pour();
    });
    const { reason, raw } = await probePort(port, check({ expect: 'y' }));
    expect(reason).toContain('sent more than 65536 bytes');
    expect(Buffer.byteLength(raw ?? '')).toBeLessThanOrEqual(4096);
  });

  it('does not let a slow regular expression block other checks', async () => {
    const port = await streamServer((socket) => socket.end('a'.repeat(40)));
    const result = await probePort(port, check({ expect: '(a+)+b' }));
    expect(result.reason).toContain('takes longer than 100 ms');
    expect(result.latencyMs).toBeLessThan(10_000);
  });

  it('leaves no connection open', async () => {
    let open = 0;
    const port = await streamServer((socket) => {
      open += 1;
      socket.on('close', () => (open -= 1)).resume();
    });
    await Promise.all([probePort(port, check()), probePort(port, check({ expect: 'x', timeoutMs: 300 }))]);
    await expect.poll(() => open).toBe(0);
  });
});
