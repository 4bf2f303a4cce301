import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { chmod, chown, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { cronRunReport, type ServedCronJob, type ServedSite } from '#libs/contracts';
import { CronRunners, LinuxSites, SpawnRunner, wrapCommand } from '#libs/host';
import { Log } from '../../shared/log.js';
import { SeenStores } from '../../storage/store-states.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { CronScheduler } from './cron-scheduler.js';
import type { RunReport } from './run-reports.js';

const UID = 61_927;
const MINUTE_MS = 60_000;
const WAIT_FOR_GO = 'echo run >> runs; until [ -e go ]; do sleep 0.05; done; echo done';

describe.runIf(process.getuid?.() === 0)('cron jobs', () => {
  let root: string;
  let clock: FakeClock;
  let sites: ServedSite[];
  let stores: SeenStores;
  let reports: RunReport[];
  let nodes: CronScheduler[];
  const nodeIds = [ulid(), ulid(), ulid()];
  const home = (name = ''): string => join(root, 'shop', name);
  const linesOf = (name: string): string[] =>
    existsSync(home(name)) ? readFileSync(home(name), 'utf8').trim().split('\n') : [];
  const killSiteProcesses = (): Promise<void> => new LinuxSites(new SpawnRunner()).killAllOf(new Set([UID]));
  const states = (): string[] => reports.map(({ state }) => state).filter((state) => state !== 'running');

  async function startNode(nodeId: string): Promise<CronScheduler> {
    const scheduler = new CronScheduler({
      node: () => ({ nodeId, sites }),
      runners: new CronRunners(join(root, nodeId)),
      stores,
      www: root,
      inSandbox: (_user, command) => wrapCommand(command, { user: { uid: UID, gid: UID }, deathSignal: 'KILL' }),
      report: (run) => reports.push(cronRunReport.parse({ ...run, at: clock.now().toISOString() })),
      reportsSaved: () => Promise.resolve(),
      clock,
      log: new Log(
        'error',
        () => undefined,
        () => clock.now(),
      ),
    });
    await scheduler.load();
    return scheduler;
  }

  function serve(jobs: readonly Partial<ServedCronJob>[], state: ServedSite['state'] = 'active'): void {
    const cronJobs = jobs.map((job) => ({
      id: ulid(),
      schedule: '* * * * *',
      timeZone: 'UTC',
      scheduledSince: clock.now().toISOString(),
      command: 'echo run >> runs',
      timeLimitSeconds: 600,
      ...job,
    }));
    const site = { id: ulid(), user: 'shop', uid: UID, store: 'main', domains: ['shop.test'], php: false, tls: null };
    sites = [{ ...site, state, cronJobs }];
  }

  async function pass(ms: number): Promise<void> {
    clock.pass(ms);
    await Promise.all(nodes.map((node) => node.tick()));
  }

  const poll = <Value>(read: () => Value) => expect.poll(() => pass(0).then(read));
  const countRunners = (): number =>
    nodeIds.flatMap((id) => (existsSync(join(root, id)) ? readdirSync(join(root, id)) : [])).length;

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'dtest-cron-'));
    await chmod(root, 0o711);
    await mkdir(home());
    await chown(home(), UID, UID);
    // Ten seconds into a minute, so that each further minute has one run that all nodes try at the same moment.
    clock = new FakeClock(Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS + 10_000);
    stores = new SeenStores();
    stores.see('main', null);
    reports = [];
    nodes = await Promise.all(nodeIds.map(startNode));
  });

  afterEach(async () => {
    await killSiteProcesses();
    await rm(root, { recursive: true, force: true });
  });

  it('run exactly once although three nodes race for each run', async () => {
    serve(Array.from({ length: 10 }, (_, job) => ({ command: `echo ${job} >> runs` })));
    for (const count of [10, 20, 30]) {
      await pass(MINUTE_MS);
      await poll(countRunners).toBe(0);
      expect(linesOf('runs')).toHaveLength(count);
    }
    expect(states()).toEqual(Array.from({ length: 30 }, () => 'succeeded'));
  });

  it("run as the site's user in its home, and report the exit status and the end of the output", async () => {
    serve([{ command: String.raw`seq 5000; printf '\033[31m%s\033[0m\0 ' "$(id -u)"; pwd; echo 100% >&2; exit 3` }]);
    await pass(MINUTE_MS);
    await poll(states).toEqual(['failed']);
    expect(reports.at(-1)).toMatchObject({ exitStatus: 3, trigger: 'schedule' });
    expect(reports.at(-1)?.output.split('\n').slice(-4)).toEqual(['5000', `${UID} ${home()}`, '100%', '']);
  });

  it('do not overlap, and survive a restart of every agent', async () => {
    serve([{ command: WAIT_FOR_GO }]);
    await pass(MINUTE_MS);
    await poll(() => linesOf('runs')).toEqual(['run']);
    nodes = await Promise.all(nodeIds.map(startNode));
    await pass(MINUTE_MS);
    await poll(states).toEqual(['skipped']);
    await writeFile(home('go'), '');
    await poll(states).toEqual(['skipped', 'succeeded']);
    expect([reports.at(-1)?.output, linesOf('runs')]).toEqual(['done\n', ['run']]);
  });

  it('are reported as lost by another node when their node dies, and are not repeated', async () => {
    serve([{ command: WAIT_FOR_GO, schedule: null, runRequestedAt: clock.now().toISOString() }]);
    await pass(0);
    await pass(5000);
    await poll(() => [linesOf('runs'), reports[0]?.state, countRunners()]).toEqual([['run'], 'running', 1]);
    const winnerId = reports[0]?.nodeId;
    nodes = nodes.filter((_, index) => nodeIds[index] !== winnerId);
    await killSiteProcesses();
    await expect.poll(() => pass(30_000).then(states)).toEqual(['lost']);
    expect(reports.at(-1)).toMatchObject({ nodeId: winnerId, trigger: 'request' });
    await poll(countRunners).toBe(1);
    expect(linesOf('runs')).toEqual(['run']);
  });

  it('are killed with their children at the time limit, even if they ignore SIGTERM', async () => {
    serve([{ command: "trap '' TERM; echo begun; sleep 600 & wait", timeLimitSeconds: 2 }]);
    await pass(MINUTE_MS);
    await poll(states).toEqual(['timed-out']);
    expect(reports.at(-1)).toMatchObject({ exitStatus: 137, output: 'begun\n' });
    await expect.poll(() => new LinuxSites(new SpawnRunner()).processesOf(new Set([UID]))).toEqual([]);
  });

  describe('with unruly commands', () => {
    const listProcesses = () => new LinuxSites(new SpawnRunner()).processesOf(new Set([UID]));
    const outputOf = (state: string): string | undefined => reports.find((run) => run.state === state)?.output;

    beforeEach(() => {
      nodes = nodes.slice(0, 1);
    });

    it('end with their shell, while a background process continues and the next run starts', async () => {
      serve([{ command: '(until [ -e go ]; do sleep 0.05; done; echo late; echo late >> runs) & echo started' }]);
      await pass(MINUTE_MS);
      await poll(states).toEqual(['succeeded']);
      await pass(MINUTE_MS);
      await poll(states).toEqual(['succeeded', 'succeeded']);
      await writeFile(home('go'), '');
      await poll(countRunners).toBe(0);
      expect([states().length, outputOf('succeeded'), linesOf('runs')]).toEqual([2, 'started\n', ['late', 'late']]);
    });

    it.each([
      ['setsid sleep 600 >/dev/null 2>&1 &', 'succeeded'],
      ['timeout 700 sleep 600; true', 'timed-out'],
    ])('leave no process of `%s` behind after the time limit', async (command, state) => {
      serve([{ command, timeLimitSeconds: 3 }]);
      await pass(MINUTE_MS);
      await poll(states).toEqual([state]);
      await expect.poll(listProcesses).toEqual([]);
    });

    it('are stopped when their site is suspended', async () => {
      serve([{ command: WAIT_FOR_GO }]);
      await pass(MINUTE_MS);
      await poll(() => linesOf('runs')).toEqual(['run']);
      sites = sites.map((site) => ({ ...site, state: 'suspended', cronJobs: [] }));
      await poll(states).toEqual(['stopped']);
      await expect.poll(listProcesses).toEqual([]);
    });

    const changeJobs = (change: Partial<ServedCronJob>): void => {
      sites = sites.map((site) => ({ ...site, cronJobs: site.cronJobs?.map((job) => ({ ...job, ...change })) }));
    };

    /** Does what the agent does with a new document, and returns when the agent would confirm it. */
    async function confirmDocument(): Promise<void> {
      const checks: (() => unknown)[] = [];
      nodes[0]?.expectStops({ expect: (_delay, isInForce) => checks.push(() => isInForce(AbortSignal.abort())) });
      await poll(() => checks.every((check) => check() === true)).toBe(true);
    }

    it.each([
      ['in the foreground', "trap '' TERM; echo run >> runs; sleep 600"],
      ['in the background', 'setsid sleep 600 >/dev/null 2>&1 & echo run >> runs'],
    ])('leave no process %s once the deletion of their job is confirmed', async (_where, command) => {
      serve([{ command }]);
      await pass(MINUTE_MS);
      await poll(() => linesOf('runs')).toEqual(['run']);
      sites = sites.map((site) => ({ ...site, cronJobs: [] }));
      await confirmDocument();
      expect(await listProcesses()).toEqual([]);
    });

    it('are stopped on request, and run again at their next time', async () => {
      serve([{ command: WAIT_FOR_GO }]);
      await pass(MINUTE_MS);
      await poll(() => linesOf('runs')).toEqual(['run']);
      changeJobs({ stopRequestedAt: clock.now().toISOString() });
      await confirmDocument();
      expect([states(), await listProcesses()]).toEqual([['stopped'], []]);
      await writeFile(home('go'), '');
      await pass(MINUTE_MS);
      await poll(states).toEqual(['stopped', 'succeeded']);
    });

    it('finish their work when their job is only disabled or changed', async () => {
      serve([{ command: WAIT_FOR_GO }]);
      await pass(MINUTE_MS);
      await poll(() => linesOf('runs')).toEqual(['run']);
      changeJobs({ schedule: null, command: 'true' });
      await confirmDocument();
      await writeFile(home('go'), '');
      await poll(states).toEqual(['succeeded']);
    });

    it('report their output while they run', async () => {
      serve([{ command: `echo exited 0 1; ${WAIT_FOR_GO}` }]);
      await pass(MINUTE_MS);
      await poll(() => reports.at(-1)).toMatchObject({ state: 'running', output: 'exited 0 1\n' });
      await writeFile(home('go'), '');
      await poll(() => reports.at(-1)).toMatchObject({ state: 'succeeded', output: 'exited 0 1\ndone\n' });
    });

    it('report readable text for huge output with invalid UTF-8 and a progress bar', async () => {
      const command = String.raw`head -c 20000000 /dev/zero; printf '\n\342( 1%%\r\033[2K\033[?25l2%%\r\n'`;
      serve([{ command }]);
      await pass(MINUTE_MS);
      await poll(states).toEqual(['succeeded']);
      expect(outputOf('succeeded')).toBe('\n\uFFFD( 1%\n2%\n');
    });

    it("get quotes, backslashes and percent signs unchanged, no input, and the job's time zone", async () => {
      const command = String.raw`cat; find . -maxdepth 0 -exec echo "a  b" {} \; ; date +%Z; yes | head -n 1`;
      serve([{ command, timeZone: 'Asia/Tokyo' }]);
      await pass(MINUTE_MS);
      await poll(states).toEqual(['succeeded']);
      expect(outputOf('succeeded')).toBe('a  b .\nJST\ny\n');
    });
  });

  it('wait for an unavailable store, and then run once instead of catching up on every run', async () => {
    serve([{}]);
    nodes = nodes.slice(0, 1);
    stores.see('main', 'The store main does not respond.');
    for (let minute = 0; minute < 3; minute++) await pass(MINUTE_MS);
    stores.see('main', null);
    await poll(states).toEqual(['missed', 'missed', 'succeeded']);
    expect([reports[0]?.output, linesOf('runs')]).toEqual(['The store main does not respond.', ['run']]);
  });

  it("say why they were missed if the site's directory cannot be written", async () => {
    serve([{}]);
    nodes = nodes.slice(0, 1);
    await chmod(home(), 0o500);
    await pass(MINUTE_MS);
    await poll(countRunners).toBe(0);
    await pass(MINUTE_MS);
    expect(reports).toMatchObject([{ state: 'missed', output: `Cannot create ${home('.cron')}: Permission denied` }]);
  });

  it("are not run by a node whose clock is hours away from the store's", async () => {
    clock.pass(3 * 60 * MINUTE_MS);
    serve([{}]);
    await pass(MINUTE_MS);
    await poll(countRunners).toBe(0);
    await pass(MINUTE_MS);
    expect([reports[0]?.output, linesOf('runs')]).toEqual([expect.stringContaining('clocks'), []]);
  });

  it('do not run for a suspended site, or for times before they were created', async () => {
    serve([{}]);
    await pass(1000);
    serve([{}], 'suspended');
    await pass(MINUTE_MS);
    expect([countRunners(), reports, linesOf('runs')]).toEqual([0, [], []]);
  });

  it('leave the schedules of other jobs working when one is invalid', async () => {
    serve([{ timeZone: 'Mars/Olympus' }, {}]);
    await pass(MINUTE_MS);
    await poll(states).toEqual(['succeeded']);
  });
});
