import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { PROJECT } from '../project.mjs';

const VERSION = process.versions.node;
const NAME = `node-v${VERSION}-linux-${process.arch}`;
const NPM_NAME = `node-linux-${process.arch}`;
/** Stands for a link to the running Node.js, which keeps the test's archives small. */
const NODE = 'link';
const AS_NODE_18 = `--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'18.20.4'})`;

/** An entry script that shows where it runs, and then waits or exits with the status in its argument. */
const PROBE = `import { execSync } from 'node:child_process';
import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';
await useShippedNode();
const [node, npm] = ['node', 'npm'].map((name) => String(execSync('command -v ' + name)).trim());
const args = process.argv.slice(2);
if (args[0] === 'trap') process.on('SIGTERM', () => process.exit(42));
console.log(JSON.stringify({ self: process.argv0, node, npm, args }));
if (['wait', 'trap'].includes(args[0])) setTimeout(() => undefined, 30_000);
else process.exitCode = Number(args[0]);`;

const FILL_PACKAGE = `import { PACKAGES } from './lib/package/contents.mjs';
try {
  await PACKAGES['directorate-runtime'].fill('root', process.arch);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}`;

let work: string;
let url: string;
let requests: string[];
let npmIntegrity: string;
const inWork = (...path: string[]): string => join(work, ...path);
const release = (file = ''): string => inWork('served/dist', `v${VERSION}`, file);
const digest = (kind: string, file: string, encoding: 'hex' | 'base64'): string =>
  createHash(kind).update(readFileSync(file)).digest(encoding);

/** Plays the site of the Node.js project under /dist, and an npm registry at its top. */
const server = createServer(({ url: path = '' }, response) => {
  requests.push(path);
  if (path.startsWith('/blocked/')) response.writeHead(403).end();
  else if (path.startsWith('/cut/')) response.destroy();
  else if (existsSync(inWork('served', path))) response.end(readFileSync(inWork('served', path)));
  else response.writeHead(404).end();
});

function write(path: string, content: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode: 0o755 });
}

function pack(archive: string, top: string, files: Record<string, string>): void {
  rmSync(inWork('content'), { recursive: true, force: true });
  mkdirSync(inWork('content', top, 'bin'), { recursive: true });
  for (const [path, content] of Object.entries(files)) {
    if (content === NODE) symlinkSync(process.execPath, inWork('content', top, path));
    else write(inWork('content', top, path), content);
  }
  mkdirSync(dirname(archive), { recursive: true });
  execFileSync('tar', ['-caf', archive, '-C', inWork('content'), top]);
}

function publishArchive(file: string, node = NODE): void {
  rmSync(release(), { recursive: true, force: true });
  pack(release(file), NAME, { 'bin/node': node, 'bin/npm': '', LICENSE: 'From the archive' });
  const lines = [`${'0'.repeat(64)}  ${NAME}.zip`, `${digest('sha256', release(file), 'hex')}  ${file}`];
  write(release('SHASUMS256.txt'), `${lines.join('\n')}\n`);
}

function publishPackage(name: string, version: string, files: Record<string, string>): string {
  const archive = inWork('served', `${name}.tgz`);
  pack(archive, 'package', { ...files, 'package.json': JSON.stringify({ name, version }) });
  const versions = { [version]: { name, version, dist: { tarball: `${url}/${name}.tgz` } } };
  write(inWork('served', name), JSON.stringify({ name, versions }));
  return `sha512-${digest('sha512', archive, 'base64')}`;
}

function pin(changes: object = {}): void {
  const integrity = { [NPM_NAME]: publishPackage(NPM_NAME, VERSION, { 'bin/node': NODE, LICENSE: 'From npm' }) };
  npmIntegrity = integrity[NPM_NAME] ?? '';
  const programs = { 'bin/npm-cli.js': '', 'bin/npx-cli.js': '' };
  const npm = { version: '1.0.0', integrity: publishPackage('npm', '1.0.0', programs) };
  const pinned = { version: VERSION, site: `${url}/dist`, integrity, npm, ...changes };
  write(inWork('clone/packaging/node.json'), JSON.stringify(pinned));
}

function start(args: readonly string[], source?: string): ChildProcessWithoutNullStreams {
  const npm = { npm_config_registry: url, npm_config_update_notifier: 'false', npm_config_cache: inWork('cache') };
  const env = {
    PATH: `${inWork('system-bin')}:${process.env['PATH']}`,
    HOME: work,
    DIRECTORATE_NODE_SOURCE: source,
    ...npm,
  };
  return spawn(process.execPath, args, { cwd: inWork('clone'), env });
}

async function run(args: readonly string[], source?: string): Promise<{ status: unknown; out: string; err: string }> {
  const child = start(args, source);
  const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { status: child.exitCode, out, err };
}

beforeAll(async () => {
  work = mkdtempSync(join(tmpdir(), 'dtest-runtime-'));
  for (const name of ['scripts', 'package.json', 'LICENSE']) {
    cpSync(join(PROJECT, name), inWork('clone', name), { recursive: true });
  }
  write(inWork('clone/scripts/probe.mjs'), PROBE);
  write(inWork('clone/scripts/fill.mjs'), FILL_PACKAGE);
  write(inWork('system-bin/node'), `#!/bin/sh\nexec '${process.execPath}' "$@"\n`);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
beforeEach(() => {
  for (const path of ['clone/.state', 'clone/root', 'cache']) rmSync(inWork(path), { recursive: true, force: true });
  requests = [];
  publishArchive(`${NAME}.tar.gz`);
  pin();
});
afterAll(() => {
  server.close();
  rmSync(work, { recursive: true });
});

describe('the package directorate-runtime', () => {
  const fill = (source?: string): ReturnType<typeof run> => run(['scripts/fill.mjs'], source);
  const readDocument = (name: string): string =>
    readFileSync(inWork('clone/root/usr/share/doc/directorate-runtime', name), 'utf8');
  const expectArchive = (file: string): void => {
    const checksum = digest('sha256', release(file), 'hex');
    expect(readDocument('node-source')).toBe(`Kind: nodejs-archive\nFile: ${file}\nChecksum: sha256:${checksum}\n`);
    expect(readDocument('copyright')).toContain('From the archive');
    expect(readlinkSync(inWork('clone/root/usr/lib/directorate/runtime/node'))).toBe(process.execPath);
  };
  const expectRefusal = async (source: string | undefined, message: RegExp): Promise<void> => {
    expect(await fill(source)).toMatchObject({ status: 1, err: expect.stringMatching(message) as string });
    expect(existsSync(inWork('clone/root'))).toBe(false);
    expect(requests).not.toContain(`/${NPM_NAME}`);
  };

  it.each([
    ["the project's site", () => undefined],
    ['a mirror', () => `${url}/dist/`],
    ['the URL of the release', () => `${url}/dist/v${VERSION}`],
    ['a directory', () => release()],
    ['the directory of a mirror', () => '../served/dist'],
  ])('gets the archive from %s, and records it', async (_what, findSource) => {
    if (findSource() !== undefined) pin({ site: `${url}/blocked` });
    expect(await fill(findSource())).toMatchObject({ status: 0 });
    expectArchive(`${NAME}.tar.gz`);
  });

  it('accepts an archive packed with xz, and checksums that were saved on Windows', async () => {
    publishArchive(`${NAME}.tar.xz`);
    write(release('SHASUMS256.txt'), `\uFEFF${digest('sha256', release(`${NAME}.tar.xz`), 'hex')} *${NAME}.tar.xz\r\n`);
    await fill(release());
    expectArchive(`${NAME}.tar.xz`);
  });

  it('downloads the archive only once', async () => {
    await fill();
    rmSync(inWork('clone/root'), { recursive: true });
    requests = [];
    expect(await fill()).toMatchObject({ status: 0 });
    expect(requests).toEqual([]);
  });

  it.each([
    ["the project's site", () => undefined],
    ['a directory', () => release()],
  ])('refuses a changed archive from %s, also at the second attempt', async (_what, findSource) => {
    pack(release(`${NAME}.tar.gz`), NAME, { 'bin/node': 'another program', LICENSE: '' });
    for (let attempt = 0; attempt < 2; attempt += 1) {
      await expectRefusal(findSource(), /was refused: its SHA-256 is \w{64}, but SHASUMS256.txt has \w{64}/);
    }
  });

  it('refuses an archive that the checksums do not list, and a release without the archive', async () => {
    write(release('SHASUMS256.txt'), '');
    await expectRefusal(undefined, /SHASUMS256.txt does not list the file/);
    rmSync(release(`${NAME}.tar.gz`));
    await expectRefusal(undefined, /There is neither node-\S+ nor node-/);
  });

  it('refuses a named source that does not work, instead of using npm', async () => {
    await expectRefusal(inWork('nowhere'), /There is no SHASUMS256.txt in \S+nowhere\. Correct DIRECTORATE_NODE/);
    await expectRefusal(`${url}/blocked`, /could not be downloaded \(status 403\)/);
    await expectRefusal(url.replace('//', '//user:secret@'), /^The URL for Node.js must not contain a login/);
  });

  it.each([
    ['the site is blocked', 'blocked', undefined, 'status 403'],
    ['the connection to the site breaks', 'cut', undefined, 'could not be downloaded'],
    ['the builder asks for it', 'dist', 'npm', 'DIRECTORATE_NODE_SOURCE is "npm"'],
  ])('uses the npm package if %s, says so, and records it', async (_what, site, source, reason) => {
    pin({ site: `${url}/${site}` });
    const { err } = await fill(source);
    expect(err).toContain("comes from a third party's npm package");
    expect(err).toContain(reason);
    const record = `Kind: npm-package\nFile: ${NPM_NAME}-${VERSION}.tgz\nChecksum: ${npmIntegrity}\n`;
    expect(readDocument('node-source')).toBe(record);
    expect(requests.filter((path) => path.startsWith('/dist'))).toEqual([]);
  });

  it('prefers the archive to an npm package that an earlier build has fetched', async () => {
    await fill('npm');
    rmSync(inWork('clone/root'), { recursive: true });
    await fill();
    expectArchive(`${NAME}.tar.gz`);
  });

  it('refuses an npm package that is not the pinned one', async () => {
    publishPackage(NPM_NAME, VERSION, { 'bin/node': 'another program', LICENSE: '' });
    expect(await fill('npm')).toMatchObject({ status: 1, err: expect.stringContaining('sha512 differs') as string });
  });
});

describe('an entry script', () => {
  const PROGRAM = 'scripts/probe.mjs';
  const inState = (name: string): unknown => expect.stringMatching(new RegExp(`/clone/\\.state/.*/bin/${name}$`));

  it('fetches nothing on the shipped version, and puts that first in the PATH', async () => {
    expect(JSON.parse((await run([PROGRAM, '0'])).out)).toMatchObject({
      self: process.execPath,
      node: process.execPath,
    });
    expect(requests).toEqual([]);
  });

  it.each([undefined, 'npm'])('runs again on the shipped version from the source %s', async (source) => {
    const { status, out } = await run([AS_NODE_18, PROGRAM, '7', 'two words'], source);
    const args = ['7', 'two words'];
    expect(JSON.parse(out)).toMatchObject({ self: inState('node'), args, node: inState('node'), npm: inState('npm') });
    expect(status).toBe(7);
    requests = [];
    expect(await run([AS_NODE_18, PROGRAM, '0'])).toMatchObject({ status: 0 });
    expect(requests).toEqual([]);
  });

  it.each([
    ['trap', 'SIGTERM', [42, null]],
    ['wait', 'SIGINT', [null, 'SIGINT']],
    ['wait', 'SIGHUP', [null, 'SIGHUP']],
  ] as const)('passes a signal on, and ends as the script does (%s, %s)', async (mode, signal, end) => {
    const child = start([AS_NODE_18, PROGRAM, mode]);
    await once(child.stdout, 'data');
    child.kill(signal);
    // The output closes only when both processes have ended.
    expect(await once(child, 'close', { signal: AbortSignal.timeout(20_000) })).toEqual(end);
  });

  it('refuses an archive with another version, which would fetch again without end', async () => {
    publishArchive(`${NAME}.tar.gz`, '#!/bin/sh\necho v18.20.4\n');
    const { status, err } = await run([AS_NODE_18, PROGRAM, '0']);
    expect(err).toMatch(/is not a working Node.js .* v18.20.4/);
    expect(status).toBe(1);
  });

  const { scripts } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')) as { scripts: object };
  const entries = new Set(JSON.stringify(scripts).match(/(?<=node )scripts\/(?!pack\.)[\w-]+\.mjs/g));
  it.each([...entries])('%s asks for the shipped version before it does anything', async (script) => {
    const { status, err } = await run([AS_NODE_18, script], inWork('nowhere'));
    expect(err).toMatch(/^There is no SHASUMS256.txt/);
    expect(status).toBe(1);
  });
});
