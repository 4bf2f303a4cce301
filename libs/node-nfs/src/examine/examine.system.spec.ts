import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { serveNfs, type TestExport, type TestNfsServer } from '../testing/nfs-server.js';
import { holdPort, serve, type TestServer } from '../testing/rpc-server.js';
import { examine, type ExamineOptions } from './examine.js';
import type { Finding, FindingCode } from './finding.js';
import type { NfsVersion } from './export-view.js';

const servers: TestServer[] = [];

afterEach(async () => {
  for (const server of servers.splice(0)) await server.close();
});

type Report = Readonly<Record<FindingCode, Finding>>;
const byCode = (findings: readonly Finding[]): Report =>
  Object.fromEntries(findings.map((one) => [one.code, one])) as Report;

const ask = async (port: number, options: ExamineOptions = {}, path = '/e'): Promise<Report> =>
  byCode(await examine('127.0.0.1', path, { ports: { nfs: port, portmap: port }, fromLowPort: false, ...options }));

async function start(differences: Partial<TestExport> = {}): Promise<TestNfsServer> {
  const server = await serveNfs(differences);
  servers.push(server);
  return server;
}

const examineExport = async (
  differences: Partial<TestExport>,
  options: ExamineOptions = {},
  path = '/e',
): Promise<Report> => ask((await start(differences)).port, options, path);

describe(examine.name, () => {
  it('reports everything about a server that supports only 4.1 and 4.2, and leaves nothing behind', async () => {
    const server = await start();
    const report = await ask(server.port, { expectedFsid: 101 });
    expect(Object.fromEntries(Object.values(report).map(({ code, value }) => [code, value]))).toEqual({
      reachable: true,
      'response-time': expect.any(Number) as number,
      versions: ['4.1', '4.2'],
      export: ['10.77.0.0/24'],
      'may-mount': true,
      'sites-folder': '/e',
      security: ['sys'],
      'low-port': false,
      writable: true,
      'root-squash': true,
      'all-squash': null,
      size: 8_000_000_000,
      free: 6_000_000_000,
      inodes: { total: 1000, free: 900 },
      fsid: '101',
      lacks: [],
      'lease-time': 15,
    });
    expect([server.leftovers(), server.changes()]).toEqual([0, 0]);
    await expect.poll(() => server.openConnections()).toBe(0);
  });

  it.each([['3'], ['4.0'], ['4.1'], ['4.2']] as const)('reports the same with only version %s', async (version) => {
    const report = await examineExport({ versions: [version], uid: 1000, mode: 0o750 });
    expect(report).toMatchObject({
      versions: { value: [version] },
      'may-mount': { value: true },
      writable: { value: true },
      'root-squash': { value: true },
      'all-squash': { value: false },
      size: { value: 8_000_000_000 },
      fsid: { value: '101' },
    });
  });

  it.each([
    ['a read-only export', { isReadOnly: true }, 'writable', 'error', false],
    ['a read-only export where all might write', { isReadOnly: true, mode: 0o777 }, 'writable', 'error', false],
    ['root that stays root', { squash: 'none' }, 'root-squash', 'warning', false],
    ['users that all become one', { squash: 'all', uid: 1000 }, 'all-squash', 'error', true],
    ['an export to everybody', { clients: ['*'] }, 'export', 'warning', ['*']],
    ['little free space', { freeBytes: 1_000_000 }, 'free', 'warning', 1_000_000],
    ['no free space', { freeBytes: 0 }, 'free', 'error', 0],
    ['another file system', { fsid: 102 }, 'fsid', 'error', '102'],
    ['Kerberos only', { flavours: [390_003, 390_005] }, 'security', 'error', ['krb5', 'krb5p']],
    ['old versions only', { versions: ['3', '4.0'] }, 'versions', 'warning', ['3', '4.0']],
  ] as const)('names %s, by NFS 4 and by NFS 3', async (_, differences, code, verdict, value) => {
    for (const versions of [['4.2'], ['3']] as const) {
      const report = await examineExport({ versions, ...differences }, { expectedFsid: 101 });
      expect(report[code]).toMatchObject({ verdict, value, mend: expect.any(String) as string });
    }
  });

  it.each([['4.2'], ['3']] as const)('finds the directory of the sites with version %s', async (version) => {
    const report = await examineExport(
      { versions: [version], path: '/chroot', others: { '/chroot/home': 0 } },
      {},
      '/chroot',
    );
    expect(report['sites-folder']).toMatchObject({ verdict: 'warning', value: '/chroot/home' });
    expect(report['may-mount'].value).toBe(true);
  });

  it('finds sites behind a symbolic link, and names the path to use', async () => {
    const others = { '/home': '/chroot/home', '/chroot': 0 };
    const report = await examineExport({ path: '/chroot/home', others }, {}, '/home');
    expect(report['sites-folder']).toMatchObject({ value: '/chroot/home' });
    expect(report['may-mount']).toMatchObject({ value: false, mend: 'Use the path /chroot/home' });
  });

  it('explains why it cannot detect squashing in a world-writable directory', async () => {
    const report = await examineExport({ mode: 0o777, uid: 1000 });
    for (const code of ['root-squash', 'all-squash'] as const) {
      expect(report[code]).toMatchObject({
        verdict: 'unknown',
        value: null,
        explanation: expect.stringContaining('the same permissions') as string,
      });
    }
  });

  it.each([['4.2'], ['3']] as const)('reports a missing directory with version %s', async (version) => {
    const report = await examineExport({ versions: [version] }, {}, '/other');
    expect(report.export).toMatchObject({ verdict: 'error', explanation: 'The server exports /e' });
    expect(report['may-mount']).toMatchObject({ verdict: 'error', value: false });
    expect(report.size).toMatchObject({ verdict: 'unknown' });
  });

  it.each([['4.2'], ['3']] as const)('reports a client that no export admits, with version %s', async (version) => {
    const report = await examineExport({ versions: [version], isClosed: true });
    expect(report.versions.verdict).toBe('unknown');
    expect(report['may-mount']).toMatchObject({
      value: false,
      verdict: 'error',
      mend: 'Add this address to the clients of the export',
    });
  });

  it.each([['4.2'], ['3']] as const)('does not blame the export for a high port, by version %s', async (version) => {
    const report = await examineExport({ versions: [version], isSecure: true });
    expect(report['may-mount']).toMatchObject({ verdict: 'unknown', mend: expect.stringContaining('root') as string });
    expect(report['low-port'].verdict).toBe('unknown');
  });

  it.runIf(process.getuid?.() === 0)('detects from a privileged port whether the export requires one', async () => {
    for (const versions of [['4.2'], ['3']] as const) {
      const secure = await examineExport({ versions, isSecure: true }, { fromLowPort: true });
      expect(secure).toMatchObject({ 'may-mount': { value: true }, 'low-port': { value: true, verdict: 'ok' } });
      const open = await examineExport({ versions }, { fromLowPort: true });
      expect(open['low-port']).toMatchObject({ value: false, verdict: 'warning' });
    }
  });

  it('reports what it can before the deadline when part of the server does not answer', async () => {
    const started = performance.now();
    const report = await examineExport({ silentProgram: 100_000 }, { deadlineMs: 400 });
    expect(performance.now() - started).toBeLessThan(4000);
    expect(report.export.verdict).toBe('unknown');
    expect(report.size.value).toBe(8_000_000_000);
  });

  it.each([
    ['says nothing', () => undefined],
    ['sends nonsense', (socket: { write(bytes: Buffer): unknown }) => socket.write(Buffer.alloc(100_000, 0x41))],
    ['hangs up', (socket: { end(): unknown }) => socket.end()],
  ])('gives every finding for a server that %s', async (_, spoil) => {
    const server = await serve((_call, socket) => void spoil(socket));
    servers.push(server);
    const started = performance.now();
    const report = await ask(server.port, { deadlineMs: 300 });
    expect(performance.now() - started).toBeLessThan(4000);
    expect(report.reachable).toMatchObject({ value: false, verdict: 'error' });
    expect(Object.values(report).filter(({ verdict }) => verdict === 'unknown')).toHaveLength(16);
  });

  it('returns every finding, however the responses are corrupted', async () => {
    const fault = fc.record({ skipped: fc.nat(12), at: fc.nat(400), byte: fc.nat(255), isCut: fc.boolean() });
    const versions = fc.constantFrom<NfsVersion[]>(['3'], ['4.0'], ['4.2'], ['3', '4.1']);
    await fc.assert(
      fc.property(versions, fault, async (spoken, { skipped, at, byte, isCut }) => {
        let answers = 0;
        const server = await serveNfs({ versions: spoken }, (message) => {
          answers += 1;
          if (answers <= skipped) return message;
          // The call's id stays intact, so that the corrupted response is still matched to its call.
          const place = 4 + (at % (message.length - 4));
          if (isCut) return message.subarray(0, place);
          message[place] = byte;
          return message;
        });
        const report = await ask(server.port, { deadlineMs: 200 }).finally(() => server.close());
        expect(Object.keys(report)).toHaveLength(17);
      }),
      { seed: 8881, numRuns: 40 },
    );
  }, 30_000);

  it('reports a closed port', async () => {
    const server = await holdPort();
    servers.push(server);
    expect((await ask(server.port)).reachable.explanation).toContain('ECONNREFUSED');
  });

  it.each([
    ['a relative path', 'e', {}],
    ['a path upwards', '/e/../f', {}],
    ['a path with a NUL', '/e\0', {}],
    ['a long name', `/${'e'.repeat(256)}`, {}],
    ['no time', '/e', { deadlineMs: 0 }],
    ['a port that there is not', '/e', { ports: { nfs: 70_000 } }],
  ])('rejects %s before it contacts the server', async (_, path, options: ExamineOptions) => {
    const server = await start();
    const ports = { nfs: server.port, portmap: server.port, ...options.ports };
    await expect(examine('127.0.0.1', path, { ...options, ports })).rejects.toThrow(RangeError);
    expect(server.connections()).toBe(0);
  });
});
