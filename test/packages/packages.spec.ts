import { execFile, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmod, cp, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTransport, parseEndpoint } from '#libs/api-client';
import { findUser } from '#libs/host';
import { EmbeddedPostgres } from '#libs/testing';

const PROJECT = fileURLToPath(new URL('../..', import.meta.url));
const MB = 1e6;
const PATH = '/usr/sbin:/usr/bin:/sbin:/bin';
/**
 * A view of the host in which the packages are unpacked and the checkout is hidden. Only programs started in this way
 * see it.
 */
const INSTALLED = `mount -t overlay overlay -o "lowerdir=$1/usr:/usr" /usr && mount -t tmpfs none "$2" && shift 2 && cd / && exec "$@"`;

const run = promisify(execFile);

describe.runIf(process.getuid?.() === 0)('the Debian packages', () => {
  let work: string;
  let root: string;
  let files: Map<string, string>;

  const installed = (...command: string[]): [string, string[]] => [
    'unshare',
    ['--mount', 'sh', '-c', INSTALLED, 'sh', root, PROJECT, ...command],
  ];
  const start = async (env: Record<string, string>, ...command: string[]): Promise<string> =>
    (await run(...installed(...command), { env: { PATH, ...env } })).stdout;
  const build = async (out: string, umask: string, ...names: string[]): Promise<Map<string, string>> => {
    const line = `umask ${umask} && exec "$0" scripts/package.mjs --out "$@"`;
    await run('sh', ['-c', line, process.execPath, out, ...names], { cwd: PROJECT });
    return new Map((await readdir(out)).map((name) => [name.replace(/_.*/, ''), join(out, name)]));
  };
  const sizeOf = async (...names: string[]): Promise<number> => {
    const sizes = await Promise.all(names.map(async (name) => (await stat(files.get(name) ?? '')).size));
    return sizes.reduce((sum, size) => sum + size, 0);
  };

  beforeAll(async () => {
    work = await mkdtemp(join(tmpdir(), 'directorate-packages-'));
    await chmod(work, 0o755);
    root = join(work, 'root');
    files = await build(join(work, 'first'), '022');
    for (const file of files.values()) await run('dpkg-deb', ['-x', file, root]);
  });
  afterAll(() => rm(work, { recursive: true, force: true }));

  it('are byte-identical in every build', async () => {
    const sumOf = async (file = ''): Promise<string> =>
      createHash('sha256')
        .update(await readFile(file))
        .digest('hex');
    const quick = ['directorate-agent', 'directorate-cli', 'directorate-manager'];
    const again = await build(join(work, 'second'), '077', ...quick);
    expect([...files.keys()].sort()).toEqual([...quick, 'directorate-runtime']);
    for (const name of quick)
      expect([name, await sumOf(again.get(name))]).toEqual([name, await sumOf(files.get(name))]);
  });

  it('are small, and all files in them belong to root', async () => {
    expect(await sizeOf('directorate-runtime', 'directorate-agent')).toBeLessThan(45 * MB);
    expect(await sizeOf('directorate-runtime', 'directorate-cli', 'directorate-manager')).toBeLessThan(60 * MB);
    for (const file of files.values()) {
      const { stdout } = await run('dpkg-deb', ['-c', file]);
      expect(stdout.trim().split('\n')).toSatisfy((lines: string[]) =>
        lines.every((line) => /^\S+ root\/root /.test(line)),
      );
    }
  });

  it('say where their Node.js came from, which is the version that runs this test', async () => {
    const source = await readFile(join(root, 'usr/share/doc/directorate-runtime/node-source'), 'utf8');
    expect(source).toMatch(/^Kind: (nodejs-archive|npm-package)\nFile: node-\S+\nChecksum: sha\d+\S{64,}\n$/);
    expect(await start({}, '/usr/lib/directorate/runtime/node', '--version')).toBe(`${process.version}\n`);
  });

  it('contain programs that start without any other file of the project', async () => {
    const { version } = JSON.parse(await readFile(join(PROJECT, 'package.json'), 'utf8')) as { version: string };
    expect(await start({}, 'directorate', '--version')).toBe(`${version}\n`);
    expect(await start({}, 'directorate-agent', '--version')).toBe(`${version}\n`);
    expect(await start({}, '/usr/lib/directorate/manager/redis-server', '--version')).toContain('Redis server');
    const call = `createRequire('/usr/lib/directorate/agent/agent.mjs')('koffi').load('libc.so.6').func('int getpid()')()`;
    const script = `import { createRequire } from 'node:module'; console.log(${call} === process.pid)`;
    const node = ['/usr/lib/directorate/runtime/node', '--input-type=module', '--eval', script];
    expect(await start({}, ...node)).toBe('true\n');
  });

  it('contain a manager that creates its tables and serves the panel and the documentation', async () => {
    const postgres = new EmbeddedPostgres({ dir: join(work, 'postgres'), user: await findUser('postgres') });
    await postgres.start();
    const socket = join(work, 'http.sock');
    const env = {
      PATH,
      DATABASE_URL: postgres.url,
      REDIS_URL: `unix://${join(work, 'nowhere')}`,
      DIRECTORATE_API_PORT: '0',
      DIRECTORATE_STATE_DIR: join(work, 'state'),
      DIRECTORATE_HTTP_SOCKET: socket,
      DIRECTORATE_LOG_LEVEL: 'error',
    };
    await mkdir(env.DIRECTORATE_STATE_DIR);
    const manager = spawn(...installed('directorate-manager', 'serve', '--with-init'), { env, stdio: 'ignore' });
    const ended = new Promise((resolve) => manager.once('exit', resolve));
    try {
      const send = createTransport({ endpoint: parseEndpoint(`unix:${socket}`), silenceMs: 5000 });
      const get = async (path: string, headers = {}): Promise<string> =>
        (await send(new Request(`http://localhost${path}`, { headers }))).text();
      await expect.poll(() => get('/livez').catch(() => ''), { timeout: 60_000, interval: 200 }).not.toBe('');
      expect(await get('/panel/')).toContain('<script');
      expect(await get('/manual/')).toContain('Directorate manual');
      expect(await get('/manual/assets/search-entries.js')).toContain('backup.html#');
      expect(await get('/api/docs/swagger-ui.css')).toContain('.swagger-ui');
      // Validation rules that one input class inherits from another are looked up at run time.
      const { token } = JSON.parse(await start(env, 'directorate-manager', 'token', 'monitoring')) as { token: string };
      const headers = { authorization: `Bearer ${token}` };
      expect(JSON.parse(await get('/api/v1/events?limit=1', headers))).toHaveProperty('items');
      expect(JSON.parse(await get('/api/v1/events?limit=many', headers))).toHaveProperty('code', 'invalid-input');
    } finally {
      manager.kill();
      await ended;
      await postgres.stop();
    }
  });

  it('read their settings as systemd does, and prefer the environment', async () => {
    const settings = join(work, 'settings');
    const lines = ['# A=remark', 'A=a b & $c', 'B="x \\"y\\" \\$z"', "C='it'", 'D=file', 'not a setting', 'E='];
    await writeFile(settings, lines.join('\n'));
    const show = ['-p', 'JSON.stringify(["A", "B", "C", "D", "E"].map((name) => process.env[name]))'];
    const output = await start({ D: 'environment' }, '/usr/lib/directorate/runtime/start', settings, ...show);
    expect(JSON.parse(output)).toEqual(['a b & $c', 'x "y" $z', 'it', 'environment', '']);
  });

  it('refuse to be removed from a cluster member, and say what to do first', async () => {
    await run('dpkg-deb', ['-e', files.get('directorate-agent') ?? '', join(work, 'agent-control')]);
    const member = join(work, 'member');
    await cp(join(PROJECT, 'test/releases/0.1/agent'), member, { recursive: true });
    const removal = start({ DIRECTORATE_AGENT_DIR: member }, join(work, 'agent-control/prerm'), 'remove');
    await expect(removal).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining('directorate nodes remove node-1') as string,
    });
  });

  it('run every service of the manager as the user directorate in the same sandbox', async () => {
    const units = join(root, 'usr/lib/systemd/system');
    const services = (await readdir(units)).filter((name) =>
      /^directorate-(?!agent|firewall|shutdown).*\.service$/.test(name),
    );
    expect(services).toHaveLength(5);
    for (const service of services) {
      const sandbox = await readFile(join(units, `${service}.d/sandbox.conf`), 'utf8');
      expect([service, sandbox]).toEqual([service, expect.stringMatching(/^\[Service\]$[^]*^NoNewPrivileges=yes$/m)]);
    }
    const { stdout } = await run('zcat', [join(root, 'usr/share/man/man8/directorate-setup.8.gz')]);
    expect(stdout).toContain('directorate-setup');
  });

  it('let the manager store every package that a new node installs', async () => {
    const database = join(work, 'dpkg');
    await mkdir(join(database, 'info'), { recursive: true });
    await mkdir(join(database, 'updates'));
    await writeFile(join(database, 'status'), '');
    const target = [`--admindir=${database}`, `--instdir=${join(work, 'target')}`, '--log=/dev/null'];
    await mkdir(join(work, 'target'));
    const runtime = files.get('directorate-runtime') ?? '';
    await run('dpkg', [...target, '--force-depends', '--force-script-chrootless', '-i', runtime]);
    const keep =
      'mount -t tmpfs none /var/cache && /usr/lib/directorate/manager/keep-packages && cd /var/cache/directorate';
    const show =
      'for file in *; do dpkg-deb -f "$file" Package; dpkg-deb -c "$file" | grep -c runtime/node$ || :; done';
    const kept = await start({ DPKG_ADMINDIR: database }, 'sh', '-c', `${keep} && ${show}`);
    expect(kept.trim().split('\n')).toEqual([
      'directorate-agent',
      '0',
      'directorate-agent',
      '0',
      'directorate-runtime',
      '1',
    ]);
  });

  it('have rules that nftables accepts', async () => {
    const rules = join(work, 'rules.nft');
    const includes = ['agent', 'manager'].map((name) => `include "${join(root, 'usr/share/directorate', name)}.nft"`);
    await writeFile(rules, `table inet filter {\n  chain input {\n${includes.join('\n')}\n}\n}\n`);
    await expect(run('unshare', ['--net', 'nft', '--check', '--file', rules])).resolves.toBeDefined();
  });
});
