import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { ulid } from 'ulid';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import {
  type RunEnding,
  type ServedSite,
  SITE_RUN_LIMITS,
  type SiteRunOrder,
  type SiteRunProgress,
} from '#libs/contracts';
import { systemClock } from '../../shared/clock.js';
import { canOfferShells } from '../../testing/shell-rig.js';
import { WebRig } from '../../testing/web-rig.js';
import { RUNS_PER_SITE, SiteRuns } from './site-runs.js';

const OUTPUT_BYTES = 8 * 2 ** 20;
const PATIENTLY = { timeout: 60_000 };
const STUBBORN = ['sh', '-c', 'trap "" HUP TERM; setsid sleep 900 & echo ready; wait'];

describe.runIf(canOfferShells)("commands in a site's sandbox", { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let blog: ServedSite;
  let sites: ServedSite[];
  let obstacle: string | null = null;
  const runs = new SiteRuns({
    sites: () => sites,
    inSandbox: (user, command) => rig.part.sandboxes.wrap(user, command),
    findSandboxObstacle: () => obstacle,
    outputBytes: OUTPUT_BYTES,
    clock: systemClock,
  });
  const orderOf = (command: string[], more: Partial<SiteRunOrder> = {}): SiteRunOrder => ({
    action: 'start',
    runId: ulid(),
    siteId: shop.id,
    command,
    directory: '',
    stdin: '',
    timeoutSeconds: 600,
    needsShell: false,
    ...more,
  });
  const countProcesses = async (): Promise<number> => (await rig.port.processesOf(new Set([shop.uid]))).length;

  async function start(command: string[], more: Partial<SiteRunOrder> = {}): Promise<string> {
    const order = orderOf(command, more);
    expect(await runs.answer(order)).toEqual({});
    return order.runId;
  }

  async function read(runId: string, after = 0): Promise<SiteRunProgress> {
    const { progress } = await runs.answer({ action: 'read', runId, after });
    if (progress === undefined) throw new Error('The run is unknown');
    return progress;
  }

  /** Returns the output in Latin-1, which keeps every byte. */
  async function finish(runId: string): Promise<RunEnding & { stdout: string; stderr: string }> {
    const texts = { stdout: '', stderr: '' };
    for (let after = 0; ;) {
      const { output, next, ending } = await read(runId, after);
      for (const { stream, data } of output) texts[stream] += atob(data);
      if (ending !== null) return { ...ending, ...texts };
      after = next;
    }
  }

  const run = async (...args: Parameters<typeof start>): ReturnType<typeof finish> => finish(await start(...args));

  async function startStubborn(more: Partial<SiteRunOrder> = {}): Promise<string> {
    const runId = await start(STUBBORN, more);
    await expect.poll(async () => (await read(runId)).next, PATIENTLY).toBeGreaterThan(0);
    return runId;
  }

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = { ...(await rig.createSite('shop', 61_953, { 'a.txt': 'a' })), allowsShell: true };
    blog = await rig.createSite('blog', 61_954, { 'b.txt': 'b' });
    sites = [shop, blog];
    await rig.serve(...sites);
  }, 120_000);

  afterEach(async () => {
    runs.killAll();
    [sites, obstacle] = [[shop, blog], null];
    await expect.poll(countProcesses, PATIENTLY).toBe(0);
  }, 120_000);

  afterAll(() => rig.close(), 120_000);

  it("runs as the site's user, with its limits, and sees no other site", async () => {
    const script = `id -u; ls; ls ${rig.places.www}; grep -c site-shop /proc/self/cgroup >&2; exit 3`;
    const { stderr, ...rest } = await run(['sh', '-c', script], { directory: 'html' });
    expect(rest).toEqual({ reason: 'exited', exitStatus: 3, stdout: `${shop.uid}\na.txt\nshop\n` });
    expect(Number(stderr)).toBeGreaterThan(0);
  });

  it('passes arguments, input and output on unchanged', async () => {
    const words = ['', 'a b', '$(id)', '`id`;', '*', 'A=b', '--', '-n', '\n', `'"\\`];
    expect((await run(['printf', '%s|', ...words])).stdout).toBe(`${words.join('|')}|`);
    const input = randomBytes(SITE_RUN_LIMITS.stdinBytes);
    const copy = await run(['dd', 'status=none', 'if=/dev/stdin', 'of=/dev/stdout'], {
      stdin: input.toString('base64'),
    });
    expect([copy.stderr, copy.stdout === input.toString('latin1')]).toEqual(['', true]);
    expect((await run(['true'], { stdin: input.toString('base64') })).exitStatus).toBe(0);
  });

  it('reports a missing program, a missing directory and a signal as a shell does', async () => {
    expect(await run(['no-such=program'])).toMatchObject({
      exitStatus: 127,
      stderr: expect.stringContaining('not found') as string,
    });
    expect(await run(['true'], { directory: 'gone' })).toMatchObject({
      exitStatus: 125,
      stderr: 'directorate: cannot enter the directory gone\n',
    });
    expect((await run(['sh', '-c', 'kill -KILL $$'])).exitStatus).toBe(137);
  });

  it('runs an order once, however often it arrives', async () => {
    const order = orderOf(['sh', '-c', 'echo once >>count']);
    await runs.answer(order);
    await finish(order.runId);
    expect(await runs.answer(order)).toEqual({});
    await finish(order.runId);
    expect(await readFile(`${rig.homeOf(shop)}/count`, 'utf8')).toBe('once\n');
  });

  it('holds a command back while its output is unread, and kills it at the limit', async () => {
    const runId = await start(['yes']);
    await expect
      .poll(async () => (await read(runId)).next, PATIENTLY)
      .toBeGreaterThanOrEqual(SITE_RUN_LIMITS.unreadBytes);
    expect((await read(runId)).next).toBeLessThan(2 * SITE_RUN_LIMITS.unreadBytes);
    const { reason, stdout } = await finish(runId);
    expect([reason, stdout === 'y\n'.repeat(OUTPUT_BYTES / 2)]).toEqual(['output-limit', true]);
  });

  it('kills everything at the time limit, and on request', async () => {
    expect((await run(STUBBORN, { timeoutSeconds: 1 })).reason).toBe('timed-out');
    const runId = await startStubborn();
    await runs.answer({ action: 'cancel', runId });
    expect(await finish(runId)).toMatchObject({ reason: 'cancelled', exitStatus: null, stdout: 'ready\n' });
    await expect.poll(countProcesses, PATIENTLY).toBe(0);
  });

  it("ends the owner's command with the shell, and an operator's with the site", async () => {
    const [owners, operators] = [await startStubborn({ needsShell: true }), await startStubborn()];
    sites = [{ ...shop, allowsShell: false }];
    expect((await runs.answer(orderOf(['true'], { needsShell: true }))).refusal?.code).toBe('conflict');
    expect([(await read(owners)).ending?.reason, (await read(operators)).ending]).toEqual(['revoked', null]);
    sites = [{ ...shop, state: 'paused' }];
    expect((await runs.answer(orderOf(['true']))).refusal?.code).toBe('conflict');
    expect((await read(operators)).ending?.reason).toBe('revoked');
  });

  it('limits the commands of one site, and runs none without a sandbox', async () => {
    for (let count = 0; count < RUNS_PER_SITE; count += 1) await start(STUBBORN);
    expect((await runs.answer(orderOf(['true']))).refusal?.code).toBe('too-many-requests');
    expect((await run(['true'], { siteId: blog.id })).exitStatus).toBe(0);
    obstacle = 'bubblewrap is not installed';
    expect((await runs.answer(orderOf(['true'], { siteId: blog.id }))).refusal?.message).toContain(obstacle);
  });
});
