import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createProbeTools, SpawnRunner } from '#libs/host';
import { probePort as probeWith } from '../testing/little-servers.js';

const isRoot = process.getuid?.() === 0;

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'directorate-file-check-'));
  await chmod(folder, 0o755);
  await writeFile(join(folder, 'state'), 'weight 7\nin service\n');
  for (const name of ['private', 'unlisted']) await writeFile(join(folder, name), 'MARKER', { mode: 0o600 });
  const list = [
    ...['state', 'missing', 'private'].map((name) => `file nobody ${folder}/${name}`),
    'program nobody /bin/sh -c ...',
    'program dtest-nobody /bin/sh -c ...',
    'program nobody /no/such/program',
  ];
  await writeFile(join(folder, 'list'), list.join('\n'), { mode: 0o600 });
});
afterAll(() => rm(folder, { recursive: true }));

const probePort = (port: number, check: object, target: Parameters<typeof probeWith>[2] = {}) =>
  probeWith(port, check, target, createProbeTools(new SpawnRunner(), join(folder, 'list')));

describe.runIf(isRoot)('a file check', () => {
  it('refuses a file that root has not listed, and names the line to add', async () => {
    const result = await probePort(0, { kind: 'file', file: join(folder, 'unlisted') });
    expect(JSON.stringify(result)).not.toContain('MARKER');
    expect(result.ok).toBe(false);
    expect(result.reason).toContain(`add to ${folder}/list: file nobody ${folder}/unlisted`);
  });

  it("does not read a listed file with root's rights, but sees that it exists", async () => {
    const check = { kind: 'file', file: join(folder, 'private') };
    const result = await probePort(0, { ...check, expect: '^M' });
    expect(result.ok).toBe(false);
    expect(result.reason).toContain(`the user nobody cannot read ${folder}/private`);
    expect(await probePort(0, check)).toMatchObject({ ok: true });
  });

  it('never quotes the file', async () => {
    const result = await probePort(0, { kind: 'file', file: join(folder, 'state'), expect: '^in' });
    expect(JSON.stringify(result)).not.toContain('service');
  });

  it.each([
    [{}, true, /state exists$/],
    [{ expect: '^in service' }, true, /state is as expected$/],
    [{ expect: 'weight' }, false, /state has content in which \/weight\/ was not found$/],
    [{ expect: 'service', inverse: true }, false, /in which \/service\/ was found$/],
  ])('evaluates %j', async (changes, ok, reason) => {
    const result = await probePort(0, { kind: 'file', file: join(folder, 'state'), ...changes });
    expect(result.reason).toMatch(reason);
    expect(result.ok).toBe(ok);
  });

  it('reports a missing file', async () => {
    const result = await probePort(0, { kind: 'file', file: join(folder, 'missing') });
    expect(result).toMatchObject({ ok: false, reason: `${folder}/missing does not exist` });
  });
});

describe.runIf(isRoot)('a program check', () => {
  const check = (script: string, changes: object = {}) => ({
    kind: 'program',
    argv: ['/bin/sh', '-c', script, 'probe'],
    ...changes,
  });

  it.each([{ user: 'daemon' }, { argv: ['/usr/bin/id'] }, { argv: ['/bin/sh'] }])(
    'refuses what root has not listed: %j',
    async (changes) => {
      const result = await probePort(1, check('true', changes));
      expect(result.ok).toBe(false);
      expect(result.reason).toContain('this director does not allow the check');
    },
  );

  it('passes the address and port to the program, and succeeds on exit status 0', async () => {
    const result = await probePort(8080, check('echo "$@"'));
    expect(result).toMatchObject({ ok: true, reason: '/bin/sh ended with status 0: 127.0.0.1 8080' });
    expect(result.raw).toContain('< 127.0.0.1 8080');
  });

  it('names the program, not the shell that only reorders its arguments', async () => {
    const result = await probePort(8080, check('exec /bin/echo "$2" "$1"'));
    expect(result.reason).toBe('/bin/echo ended with status 0: 8080 127.0.0.1');
  });

  it('fails on another exit status, and quotes the output of the program', async () => {
    const result = await probePort(1, check('echo broken >&2; exit 3'));
    expect(result).toMatchObject({ ok: false, reason: '/bin/sh ended with status 3: broken' });
  });

  it('fails when the program times out, or when the program or its user does not exist', async () => {
    expect((await probePort(1, check('sleep 5', { timeoutMs: 200 }))).reason).toBe('/bin/sh did not end in 200 ms');
    expect(await probePort(1, { kind: 'program', argv: ['/no/such/program'] })).toMatchObject({ ok: false });
    expect((await probePort(1, check('true', { user: 'dtest-nobody' }))).reason).toContain('has no user dtest-nobody');
  });
});

describe.runIf(isRoot)('an ICMP check', () => {
  it.each(['127.0.0.1', '::1'])('passes when %s answers', async (address) => {
    expect(await probePort(0, { kind: 'icmp' }, { address })).toMatchObject({
      ok: true,
      reason: `${address} answered an ICMP echo`,
    });
  });

  it('reports a source address that the node does not have', async () => {
    const result = await probePort(0, { kind: 'icmp', sourceAddress: '192.0.2.1' });
    expect(result.ok).toBe(false);
    expect(result.reason).toMatch(/^the source address is not available/);
  });
});
