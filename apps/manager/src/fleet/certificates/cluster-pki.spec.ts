import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { certificateFacts, createSelfSigned, managerServerName } from '#libs/pki';
import { ensureClusterPki } from './cluster-pki.js';

const DAY_MS = 86_400_000;
const daysFromNow = (days: number): Date => new Date(Date.now() + days * DAY_MS);

describe(ensureClusterPki.name, () => {
  let dir: string;
  const file = (name: string): Promise<string> => readFile(join(dir, 'pki', name), 'utf8');
  const daysOf = async (name: string): Promise<number> =>
    Math.round((Date.parse(certificateFacts(await file(name)).notAfter) - Date.now()) / DAY_MS);
  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'directorate-pki-'));
  });
  afterEach(() => rm(dir, { recursive: true }));

  /** Whether a client that trusts this CA accepts the server's certificate. */
  async function isTrusted(server: { cert: string; key: string }, ca: string, clusterId: string): Promise<boolean> {
    const listening = createServer(server, (socket) => socket.end());
    await new Promise<void>((resolve) => listening.listen(0, '127.0.0.1', resolve));
    const { port } = listening.address() as { port: number };
    try {
      return await new Promise((resolve) => {
        const socket = connect({ host: '127.0.0.1', port, ca, servername: managerServerName(clusterId) });
        socket.once('secureConnect', () => resolve(true)).once('error', () => resolve(false));
      });
    } finally {
      listening.close();
    }
  }

  it('keeps certificates that are not due, and renews them after 800 days with the same keys', async () => {
    await ensureClusterPki(dir, daysFromNow(-500));
    const [cert, key] = [await file('manager.pem'), await file('manager.key')];
    await ensureClusterPki(dir, new Date());
    expect(await file('manager.pem')).toBe(cert);
    await ensureClusterPki(dir, daysFromNow(300));
    expect(await daysOf('manager.pem')).toBe(1120);
    expect(await file('manager.key')).toBe(key);
    expect(await file('redis.pem')).toContain((await file('ca.pem')).trim());
  });

  it('renews the CA so that clients and servers trust both the old and the new CA', async () => {
    await ensureClusterPki(dir, daysFromNow(-2500));
    const { clusterId } = await ensureClusterPki(dir, daysFromNow(-70));
    const papers = async () => ({
      ca: await file('ca.pem'),
      cert: await file('redis.pem'),
      key: await file('redis.key'),
    });
    const former = await papers();
    expect(await daysOf('ca.pem')).toBe(1150);
    await ensureClusterPki(dir, new Date());
    const next = await papers();
    expect(await daysOf('ca.pem')).toBe(3650);
    expect(next.cert).not.toBe(former.cert);
    expect(await file('ca-former.pem')).toBe(former.ca);
    // A node that still has the old CA connects to a Redis with a renewed certificate, and vice versa.
    expect(await isTrusted(next, former.ca, clusterId)).toBe(true);
    expect(await isTrusted(former, next.ca, clusterId)).toBe(true);
  });

  it('repairs a key and certificate that no longer match after a power cut', async () => {
    await ensureClusterPki(dir, new Date());
    const { keyPem } = await createSelfSigned({ commonName: 'x', now: new Date(), days: 1 });
    await writeFile(join(dir, 'pki', 'redis.key'), keyPem);
    const { clusterId, caPem } = await ensureClusterPki(dir, new Date());
    const pair = { cert: await file('redis.pem'), key: await file('redis.key') };
    expect(await isTrusted(pair, caPem, clusterId)).toBe(true);
  });
});
