import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ServedSite, SiteLimitName } from '#libs/contracts';
import { BackgroundProcesses, CronRunners, PHP_LAUNCHER_SCRIPT } from '#libs/host';
import { canServe, WebRig } from '../../testing/web-rig.js';

const SOON = { timeout: 30_000, interval: 100 };
const PAGES = {
  // Names the master. Its pid is the same in every sandbox.
  'index.php': '<?php echo posix_getppid(), " ", @explode(" ", file_get_contents("/proc/2/stat"))[21];',
  'ini.php': '<?php echo ini_get($_GET["name"]);',
  'cached.php': '<?php echo implode(" ", array_keys(opcache_get_status()["scripts"]));',
  'shell.php': '<?php echo shell_exec($_GET["line"]);',
  // Runs until the test lets it end.
  'wait.php': '<?php touch("../tmp/began"); while (!file_exists("../tmp/end")) usleep(20000); echo "finished";',
  // Both end on their own, also without a limit.
  'hog.php': '<?php ini_set("memory_limit", -1); echo strlen(str_repeat("x", 200 << 20));',
  'forks.php': '<?php for ($n = 0; $n < 30; $n++) if (!($all[] = @popen("exec cat", "w"))) break; echo $n;',
  'public/index.php': '<?php echo $_SERVER["DOCUMENT_ROOT"];',
  'storage/app.log': 'private',
};

describe.skipIf(!canServe)('PHP-FPM of each site', { timeout: 60_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let blog: ServedSite;

  const body = async (site: ServedSite, path = '/'): Promise<string> => (await rig.get(site, path)).body;
  const shell = (site: ServedSite, line: string): Promise<string> =>
    body(site, `/shell.php?line=${encodeURIComponent(line)}`);
  const processesOf = async ({ uid }: ServedSite): Promise<number> =>
    (await rig.port.processesOf(new Set([uid]))).length;
  const table = (): string => join(rig.places.state, 'php-launcher.conf');
  const launcherPid = async (): Promise<number> => {
    const launcher = await new BackgroundProcesses().findByFile(table());
    if (launcher === null) throw new Error('The launcher is not running');
    return launcher.pid;
  };
  /** Edits the launcher's table behind the agent's back, and returns a function that restores it. */
  const editTable = async (edit: (text: string) => string): Promise<() => Promise<void>> => {
    const [former, pid] = [await readFile(table(), 'utf8'), await launcherPid()];
    const load = (text: string): Promise<void> => writeFile(table(), text).then(() => void process.kill(pid, 'SIGHUP'));
    await load(edit(former));
    return () => load(former);
  };
  const startLongRequest = async (site: ServedSite): Promise<() => Promise<string>> => {
    const [began, end] = ['began', 'end'].map((name) => join(rig.homeOf(site), 'tmp', name)) as [string, string];
    await Promise.all([rm(began, { force: true }), rm(end, { force: true })]);
    const answer = body(site, '/wait.php');
    await expect.poll(() => existsSync(began), SOON).toBe(true);
    return () => writeFile(end, '').then(() => answer);
  };
  /** Fails if a request is lost in the meantime. */
  const waitForNewMaster = (site: ServedSite, former: string): Promise<boolean> =>
    vi.waitUntil(async () => {
      const page = await rig.get(site);
      expect(page.status).toBe(200);
      return page.body !== former;
    }, SOON);
  const expectHit = (site: ServedSite, limit: SiteLimitName): Promise<void> =>
    vi.waitFor(async () => {
      await rig.reconcile();
      expect(rig.part.report().php?.hits).toContainEqual(expect.objectContaining({ siteId: site.id, limit }));
    }, SOON);

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_101, PAGES);
    blog = await rig.createSite('default', 58_102, PAGES);
    const { failures } = await rig.serve(shop, blog);
    if (failures.length > 0) throw new Error(JSON.stringify(failures));
    await vi.waitFor(() => rig.get(shop, '/storage/app.log'), SOON);
  }, 60_000);
  afterAll(() => rig.close(), 60_000);

  it('starts with the first request, without the agent', async () => {
    // The search for .htaccess files also runs as the site's user.
    await expect.poll(() => Promise.all([shop, blog].map(processesOf)), SOON).toEqual([0, 0]);
    const pages = await Promise.all([1, 2, 3, 4].map(() => body(shop)));
    expect([...new Set(pages)]).toEqual([expect.stringMatching(/^\d+ \d+$/)]);
    await expect.poll(() => processesOf(blog), SOON).toBe(0);
  });

  it('has its own OPcache and /tmp, and sees no other processes', async () => {
    await utimes(join(rig.homeOf(shop), 'html/index.php'), 1000, 1000);
    await body(shop);
    expect(await body(shop, '/cached.php')).toContain('shop/html/index.php');
    expect(await body(blog, '/cached.php')).not.toContain('shop');
    const name = `/tmp/${ulid()}`;
    expect(await shell(shop, `echo own > ${name}; cat ${name}`)).toBe('own\n');
    expect([await shell(blog, `cat ${name}`), existsSync(name)]).toEqual(['', false]);
    // The sandbox shows only the site's own processes, and bubblewrap's process 1, which runs as root.
    expect(await shell(blog, 'stat -c %u /proc/[0-9]* | sort -u')).toBe(`0\n${blog.uid}\n`);
  });

  it('applies new settings beside a running request, and leaves other sites alone', async () => {
    const masterOfBlog = await body(blog);
    const finish = await startLongRequest(shop);
    const phpSettings = {
      memoryLimitMegabytes: 200,
      uploadLimitMegabytes: 300,
      maxInputVars: 4000,
      opcacheMegabytes: 48,
      displayErrors: true,
    };
    expect((await rig.serve({ ...shop, phpSettings }, blog)).failures).toEqual([]);
    const names = ['memory_limit', 'post_max_size', 'max_input_vars', 'opcache.memory_consumption', 'display_errors'];
    await expect
      .poll(() => Promise.all(names.map((name) => body(shop, `/ini.php?name=${name}`))), SOON)
      .toEqual(['200M', '300M', '4000', '48', '1']);
    expect([await finish(), await body(blog)]).toEqual(['finished', masterOfBlog]);
  });

  it('has open_basedir only if the site switches it on', async () => {
    await rig.serve({ ...shop, phpSettings: { openBasedir: true } }, blog);
    await expect.poll(() => body(shop, '/ini.php?name=open_basedir'), SOON).toContain('/usr/share/php/');
    expect(await body(blog, '/ini.php?name=open_basedir')).toBe('');
  });

  it('serves only the document root', async () => {
    await rig.serve(shop, { ...blog, documentRoot: 'public' });
    await expect.poll(() => body(blog, '/storage/app.log'), SOON).toBe(`${rig.places.www}/default/html/public`);
    await rig.serve(shop, blog);
    await expect.poll(() => body(blog, '/storage/app.log'), SOON).toBe('private');
  });

  it('reports a site whose workers are all busy', async () => {
    const former = await body(shop);
    await rig.serve({ ...shop, limits: { phpWorkers: 1 } }, blog);
    await expect.poll(() => body(shop), SOON).not.toBe(former);
    const finish = await startLongRequest(shop);
    const queued = rig.get(shop);
    await expectHit(shop, 'phpWorkers');
    expect([await finish(), (await queued).status]).toEqual(['finished', 200]);
  });

  it('stops a memory hog and a flood of processes, and puts cron jobs under the same limits', async ({ skip }) => {
    const masterOfBlog = await body(blog);
    await rig.serve({ ...shop, limits: { memoryMegabytes: 96, processes: 16, cpuPercent: 20 } }, blog);
    if (rig.part.report().php?.unenforcedBecause !== null) skip();
    expect((await rig.get(shop, '/hog.php')).status).toBe(502);
    expect(Number(await body(shop, '/forks.php'))).toBeLessThan(16);
    for (const limit of ['memoryMegabytes', 'processes', 'cpuPercent'] as const) await expectHit(shop, limit);
    expect([(await rig.get(shop)).status, await body(blog)]).toEqual([200, masterOfBlog]);
    expect(rig.part.report().php?.hits.map(({ siteId }) => siteId)).not.toContain(blog.id);

    const runners = new CronRunners(join(rig.root, 'cron'));
    const runner = await runners.start({
      run: { siteId: shop.id, jobId: ulid(), dueMs: Date.now(), trigger: 'request' },
      mode: 'claim',
      nodeId: ulid(),
      home: join(rig.places.www, shop.user),
      command: 'cat /proc/self/cgroup > tmp/cgroup',
      timeZone: 'UTC',
      timeLimitSeconds: 30,
      outputBytes: 100,
      inSandbox: (command) => rig.part.sandboxes.wrap(shop.user, command),
    });
    await expect.poll(async () => (await runners.inspect(runner)).isAlive, SOON).toBe(false);
    expect(await readFile(join(rig.homeOf(shop), 'tmp/cgroup'), 'utf8')).toBe(
      await shell(shop, 'cat /proc/self/cgroup'),
    );
    await rig.serve(shop, blog);
  });

  it('keeps running through a restart of the agent', async () => {
    const before = [await launcherPid(), await body(blog)];
    await rig.restartAgent();
    expect((await rig.serve(shop, blog)).failures).toEqual([]);
    expect([await launcherPid(), await body(blog)]).toEqual(before);
  });

  it('loses no request when the launcher is upgraded or a master is killed', async () => {
    const [pid, former] = [await launcherPid(), await body(shop)];
    const finish = await startLongRequest(shop);
    process.kill(pid, 'SIGUSR2');
    await waitForNewMaster(shop, former);
    expect([await finish(), await launcherPid()]).toEqual(['finished', pid]);
    await body(blog);
    const pids = (await rig.port.processesOf(new Set([blog.uid]))).map((one) => one.pid);
    const masters = pids.filter((one) => readFileSync(`/proc/${one}/cmdline`, 'utf8').includes('master process'));
    for (const master of masters) process.kill(master, 'SIGKILL');
    await expect.poll(() => processesOf(blog), SOON).toBe(0);
    expect((await rig.get(blog)).status).toBe(200);
  });

  it("replaces an earlier release's launcher in place when the agent is upgraded", async () => {
    const [pid, mark] = [await launcherPid(), join(rig.places.state, 'earlier-release')];
    const script = join(rig.places.state, 'php-launcher.pl');
    await writeFile(script, `mkdir '${mark}';\n${PHP_LAUNCHER_SCRIPT}`);
    await editTable((text) => text.replace(/\t[\da-f]{16}\b/, '\tearlier'));
    await rm(join(rig.places.state, 'loaded.json'));
    await expect.poll(() => existsSync(mark), SOON).toBe(true);
    const finish = await startLongRequest(shop);
    const former = await body(shop);
    await rig.restartAgent();
    expect((await rig.serve(shop, blog)).failures).toEqual([]);
    await waitForNewMaster(shop, former);
    expect([await finish(), await launcherPid()]).toEqual(['finished', pid]);
    expect(await readFile(script, 'utf8')).toBe(PHP_LAUNCHER_SCRIPT);
  });

  it('ends when it is idle, and starts again', async () => {
    const restore = await editTable((text) => text.replace('\t300\t', '\t1\t'));
    const finish = await startLongRequest(shop);
    const master = await body(shop);
    await expect.poll(() => processesOf(blog), SOON).toBe(0);
    expect([await body(shop), await finish()]).toEqual([master, 'finished']);
    await restore();
    expect((await rig.get(blog)).status).toBe(200);
  });

  it('answers 502 and reports the site if its master does not start', async () => {
    const restore = await editTable((text) => text.replace(/^(default\t\d+\t)\S+/m, '$1/bin/false'));
    await expect.poll(async () => (await rig.get(blog)).status, SOON).toBe(502);
    await rig.serve(shop, blog);
    expect(rig.part.report().sites).toMatchObject([
      { state: 'serving' },
      { state: 'failed', detail: expect.stringContaining('does not start') as string },
    ]);
    await restore();
    await expect.poll(async () => (await rig.get(blog)).status, SOON).toBe(200);
  });

  it('takes over from the shared PHP-FPM of release 0.2', async () => {
    const { state, run } = rig.places;
    const [file, socket] = [join(state, 'php-fpm.conf'), join(run, 'php/shop.sock')];
    await mkdir(join(run, 'php'));
    const pool = `[shop]\nuser = ${shop.uid}\ngroup = ${shop.uid}\nlisten = ${socket}\nlisten.owner = www-data\n`;
    await writeFile(
      file,
      `[global]\nerror_log = /dev/null\ndaemonize = no\n${pool}pm = ondemand\npm.max_children = 2\n`,
    );
    const processes = new BackgroundProcesses();
    const program = [...(await rig.port.programs()).phpFpm.values()].at(-1) ?? '';
    const start = { env: {}, cwd: '/', logFile: join(state, 'log/former.log'), marker: basename(file), unit: null };
    const shared = await processes.start({ program, args: ['--fpm-config', file], ...start });
    await rig.port.setLink(join(run, 'doors/shop.sock'), socket);
    await expect.poll(() => body(shop), SOON).toMatch(new RegExp(`^${shared.pid} `));
    await rig.restartAgent();
    expect((await rig.serve(shop, blog)).failures).toEqual([]);
    await expect.poll(() => processes.isAlive(shared), SOON).toBe(false);
    expect((await rig.get(shop)).status).toBe(200);
  });
});
