import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { purgeFileOf } from '#libs/sites';
import { canServe, WebRig } from '../../testing/web-rig.js';

const SOON = { timeout: 60_000, interval: 100 };
const PAGES = {
  'shell.php': '<?php echo shell_exec($_GET["line"]);',
  'ini.php': '<?php echo ini_get($_GET["name"]);',
  'slow.php': '<?php touch(__DIR__ . "/../running"); for ($i = 0; $i < 200; $i++) usleep(10000); echo "finished";',
  'directory.php': '<?php echo __DIR__;',
};

describe.skipIf(!canServe || !existsSync('/usr/bin/bwrap'))('the sandbox of a site', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let neighbour: ServedSite;

  const inPhp = async (site: ServedSite, line: string): Promise<string> =>
    (await rig.get(site, `/shell.php?line=${encodeURIComponent(line)}`)).body;
  const wrap = (site: ServedSite, line: string) =>
    rig.part.sandboxes.wrap(site.user, { program: 'sh', args: ['-c', line] });
  const run = (site: ServedSite, line: string, uid = 0): Promise<{ status: unknown; text: string }> =>
    new Promise((resolve) => {
      const { program, args } = wrap(site, line);
      execFile(program, args, { uid, gid: uid, env: {} }, (error, stdout, stderr) =>
        resolve({ status: error?.code ?? 0, text: stdout + stderr }),
      );
    });
  const ways = {
    PHP: inPhp,
    'a command': async (site: ServedSite, line: string) => (await run(site, line)).text,
    'a login': async (site: ServedSite, line: string) => (await run(site, line, site.uid)).text,
  };
  /** Resolves when the command has printed something. */
  const start = async (site: ServedSite, line: string) => {
    const { program, args } = wrap(site, line);
    const child = spawn(program, args, { env: {}, stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    const exit = once(child, 'exit').then(([status]: unknown[]) => status);
    await once(child.stdout, 'data');
    return { child, exit };
  };
  const countSleepers = async ({ uid }: ServedSite): Promise<number> =>
    (await rig.port.processesOf(new Set([uid]))).filter(
      ({ pid }) => existsSync(`/proc/${pid}`) && readFileSync(`/proc/${pid}/comm`, 'utf8') === 'sleep\n',
    ).length;

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_401, PAGES);
    neighbour = await rig.createSite('neighbour', 58_402, PAGES);
    const { failures } = await rig.serve(shop, neighbour);
    expect([failures, rig.part.report().php?.unsandboxedBecause]).toEqual([[], null]);
    await vi.waitUntil(async () => (await inPhp(neighbour, 'echo up').catch(() => '')) === 'up\n', SOON);
  }, 120_000);
  afterAll(() => rig.close(), 120_000);

  it.each(Object.entries(ways))('gives %s an account, and shows it no other site', async (_name, ask) => {
    const home = join(rig.places.www, 'shop');
    const own = `getent passwd "$(id -un)"; realpath ${home}; php -r 'echo PHP_BINARY, "\\n";'; getent hosts localhost >/dev/null && ls /etc/ssl/certs/ca-certificates.crt`;
    expect((await ask(shop, own)).split('\n')).toEqual([
      `shop:x:58401:58401::${home}:/bin/bash`,
      home,
      expect.stringMatching(/^\/usr\/bin\/php\d/),
      '/etc/ssl/certs/ca-certificates.crt',
      '',
    ]);
    const everything = await ask(
      shop,
      `exec 2>/dev/null; find /run /srv /var /tmp /home /root; ps -e -o args; cat /etc/passwd /etc/group /proc/self/mountinfo; grep ${rig.root} /proc/net/unix`,
    );
    expect(everything).toContain('shop/html/shell.php');
    expect(everything).toContain('/pools/');
    expect(everything).not.toContain('neighbour');
    const writable = `for path in / /etc /usr /usr/sbin /run /run/site /var /dev /tmp ${home}; do touch $path/x 2>/dev/null && echo $path; done`;
    expect(await ask(shop, writable)).toBe(`/tmp\n${home}\n`);
    expect(await ask(shop, 'grep -E "^(CapEff|CapAmb|NoNewPrivs)" /proc/self/status | cut -f2 | xargs')).toMatch(
      /^0+ 0+ 1\n/,
    );
  });

  it.each(Object.entries(ways))('gives %s a system call filter, and no namespaces of its own', async (_name, ask) => {
    const tried = {
      'unshare --user true': 'Operation not permitted',
      'bwrap --unshare-user --bind / / true': 'namespace',
      'touch ~/f; chattr +d ~/f': 'Operation not permitted',
      [`perl -e 'socket S, 16, 3, 12 or die $!'`]: 'Protocol not supported',
      [`perl -e 'socket S, 17, 2, 0 or die $!'`]: 'Address family not supported',
      [`perl -e 'syscall(425, 1, 0); die $!'`]: 'Function not implemented',
    };
    for (const [line, refusal] of Object.entries(tried))
      expect(await ask(shop, `exec 2>&1; HOME=${rig.places.www}/shop; ${line}`), line).toContain(refusal);
    // A process without the filter could be made to work for the others.
    expect(await ask(shop, 'grep -h ^Seccomp: /proc/[0-9]*/status | sort -u')).toBe('Seccomp:\t2\n');
  });

  it('lets the usual programs work, with their threads, sockets and child processes', async () => {
    const home = rig.homeOf(shop);
    await copyFile(process.execPath, join(home, 'node'));
    onTestFinished(() => rm(join(home, 'node')));
    const script = `require('fs').promises.readdir('.').then(() => require('dns').promises.lookup('localhost')).then(() => require('os').networkInterfaces()).then(() => require('child_process').execSync('echo node', { stdio: 'inherit' }))`;
    const lines = [
      'git init -q a && git -C a -c user.name=a -c user.email=a@example.org commit -q --allow-empty -m git',
      'rsync -a a/ b && git clone -q b c && git -C c log --format=%s',
      `./node -e "${script}"`,
      `php -r 'echo file_get_contents("http://localhost:${rig.httpPort}/.directorate-none", false, stream_context_create(["http" => ["ignore_errors" => true]])) ? "php\\n" : "";'`,
    ];
    expect(await run(shop, lines.join(' && '))).toEqual({ status: 0, text: 'git\nnode\nphp\n' });
  });

  it('passes on the exit status and signals, and leaves no process behind', async () => {
    expect((await run(shop, 'sleep 600 >/dev/null 2>&1 & exit 3')).status).toBe(3);
    const polite = await start(shop, 'trap "exit 7" TERM; echo up; sleep 600 & wait');
    polite.child.kill('SIGTERM');
    expect(await polite.exit).toBe(7);
    (await start(shop, 'setsid sleep 600 & echo up; wait')).child.kill('SIGKILL');
    await expect.poll(() => countSleepers(shop), SOON).toBe(0);
  });

  it('refuses a home that is a link, a site that is unknown, and the user of another site', async () => {
    const home = rig.homeOf(shop);
    await rename(home, `${home}.real`);
    await symlink(rig.homeOf(neighbour), home);
    const linked = await run(shop, 'ls');
    await rm(home);
    await rename(`${home}.real`, home);
    expect(linked).toEqual({ status: 125, text: expect.stringContaining('cannot open the directory') as string });
    expect((await run({ ...shop, user: 'unknown' }, 'ls')).status).toBe(125);
    expect((await run(shop, 'ls', neighbour.uid)).status).toBe(125);
  });

  it("keeps PHP's background processes when only the site's PHP is replaced", async () => {
    await inPhp(shop, 'touch /tmp/old; setsid sleep 600 >/dev/null 2>&1 &');
    await rig.serve({ ...shop, phpRestartedAt: new Date().toISOString() }, neighbour);
    await expect.poll(() => inPhp(shop, 'ls /tmp'), SOON).toBe('');
    const countPhp = async () => (await rig.port.processesOf(new Set([shop.uid]))).filter(({ isPhp }) => isPhp).length;
    await rig.port.letProgramsEnd(new Set([shop.uid]));
    await expect.poll(countPhp, SOON).toBe(0);
    expect([await inPhp(shop, 'echo up'), await countSleepers(shop)]).toEqual(['up\n', 1]);
    await rig.part.sandboxes.endOn('s1');
    expect(await countSleepers(shop)).toBe(0);
  });

  it.each([
    ['active', 1],
    ['paused', 2],
  ] as const)('ends every process of a site that is %s when asked, whatever its name', async (state, day) => {
    const home = join(rig.places.www, 'shop');
    const write = (name: string): string => `open(F, ">>${home}/infected"); print F "${name}\\n"; close F`;
    const loop = (name: string): string =>
      `perl -e '$0 = "${name}"; $SIG{$_} = "IGNORE" for qw(HUP TERM QUIT); while (1) { ${write(name)}; select undef, undef, undef, 0.05 }'`;
    const detached = (line: string): string => `setsid ${line} >/dev/null 2>&1 &`;
    await inPhp(shop, detached(loop('apache2')));
    await inPhp(
      shop,
      detached(`perl -e 'for (1 .. 9000) { fork and exit; ${write('hopping')}; select undef, undef, undef, 0.01 }'`),
    );
    await inPhp(neighbour, detached('sleep 600'));
    const command = await start(shop, `echo up; ${loop('command')}`);
    const infected = join(rig.homeOf(shop), 'infected');
    await expect.poll(async () => new Set((await readFile(infected, 'utf8')).trim().split('\n')).size, SOON).toBe(3);

    const time = `2030-01-0${day}T00:00:00.000Z`;
    const restarted = { ...shop, phpRestartedAt: time, processesEndedAt: time };
    expect((await rig.serve({ ...restarted, state }, neighbour)).failures).toEqual([]);
    await rm(infected);
    await sleep(1000);
    expect(existsSync(infected)).toBe(false);
    expect(await command.exit).not.toBe(0);
    expect(await countSleepers(neighbour)).toBe(day);

    await rig.serve(restarted, neighbour);
    await expect.poll(() => inPhp(shop, `${detached('sleep 600')} echo up`), SOON).toBe('up\n');
    await rig.serve({ ...restarted, keepsFilesOpen: true }, neighbour);
    expect(await countSleepers(shop)).toBe(1);
    await rig.port.killAllOf(new Set([shop.uid]));
  });

  it('lets a running request finish before it ends the processes of a site', async () => {
    await expect.poll(() => inPhp(shop, 'echo up'), SOON).toBe('up\n');
    const request = rig.get(shop, '/slow.php');
    await vi.waitUntil(() => existsSync(join(rig.homeOf(shop), 'running')), SOON);
    const time = '2030-01-03T00:00:00.000Z';
    await rig.serve({ ...shop, phpRestartedAt: time, processesEndedAt: time }, neighbour);
    expect((await request).body).toBe('finished');
    await rig.port.killAllOf(new Set([neighbour.uid]));
  });

  it('shows a site with a page cache its purge file', async () => {
    const file = purgeFileOf(rig.places, 'shop');
    await mkdir(join(file, '..'), { recursive: true });
    if (!existsSync(file)) execFileSync('mkfifo', [file]);
    await rig.serve({ ...shop, usesPageCache: true }, neighbour);
    for (const ask of Object.values(ways))
      await expect.poll(() => ask(shop, 'stat -c "%n %F" "$DIRECTORATE_PURGE_FILE"'), SOON).toBe(`${file} fifo\n`);
  });

  it('keeps the path of a site that moves, and lets nothing write to the old store', async () => {
    await rig.serve({ ...shop, formerStore: 's1' }, neighbour);
    const before = (await rig.get(shop, '/directory.php')).body;
    const command = await start(shop, 'echo up; exec sleep 600');
    const moved = join(rig.root, 'stores/s2/shop');
    await mkdir(join(moved, '..'));
    execFileSync('cp', ['-a', rig.homeOf(shop), moved]);
    rig.stores.see('s2', null);
    await rig.serve({ ...shop, store: 's2', formerStore: 's1' }, neighbour);
    // This node has missed the pause of the move, so it answers 503 until both nginx have reloaded. The first request
    // that reaches PHP writes to a path that an application has saved under release 0.3.
    await expect.poll(() => inPhp(shop, `echo order >> ${rig.homeOf(shop)}/orders; echo done`), SOON).toBe('done\n');
    expect(await readFile(join(moved, 'orders'), 'utf8')).toBe('order\n');
    expect(existsSync(join(rig.homeOf(shop), 'orders'))).toBe(false);
    expect(before).toBe(`${rig.places.www}/shop/html`);
    await expect.poll(async () => (await rig.get(shop, '/directory.php')).body, SOON).toBe(before);
    expect(await command.exit).not.toBe(0);
    await rig.serve(shop, neighbour);
  });

  it('lets go of a store that was mounted again, and holds no other mount', async () => {
    const store = join(rig.root, 'stores/s1');
    const mountStore = async (name: string): Promise<void> => {
      const copy = join(rig.root, name);
      execFileSync('cp', ['-a', store, copy]);
      await writeFile(join(copy, 'shop/which'), name);
      execFileSync('mount', ['--bind', copy, store]);
    };
    await mountStore('first');
    onTestFinished(() => void execFileSync('umount', ['--lazy', store]));
    const command = await start(shop, 'trap "" HUP TERM; cat which; exec sleep 600');
    const sleeper = (await rig.port.processesOf(new Set([shop.uid]))).find(({ isPhp }) => !isPhp);
    const mounts = readFileSync(`/proc/${sleeper?.pid}/mountinfo`, 'utf8');
    expect([mounts.includes('/first/shop '), mounts.includes('/first ')]).toEqual([true, false]);
    execFileSync('umount', [store]);
    await mountStore('second');
    expect(await command.exit).toBe(137);
    expect((await run(shop, 'cat which')).text).toBe('second');
  });

  it('keeps open_basedir on a node that cannot sandbox, and reports why', async () => {
    const plain = await WebRig.create();
    plain.port.sandboxObstacle = 'namespaces are not allowed';
    onTestFinished(() => plain.close());
    const site = await plain.createSite('plain', 58_403, PAGES);
    await plain.serve(site);
    await expect
      .poll(async () => (await plain.get(site, '/ini.php?name=open_basedir')).body, SOON)
      .toContain('/plain/');
    expect(plain.part.report().php?.unsandboxedBecause).toBe('namespaces are not allowed');
    const { program, args } = plain.part.sandboxes.wrap('plain', {
      program: 'sh',
      args: ['-c', 'grep ^Seccomp: /proc/self/status; id -u; ls'],
    });
    expect(execFileSync(program, args, { encoding: 'utf8' })).toContain('Seccomp:\t2\n58403\nhtml\n');
  });
});
