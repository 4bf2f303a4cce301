import { chmod, chown, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { probe } from '#libs/checks';
import { healthCheckSpec, type MachineState } from '#libs/contracts';
import { createProbeTools, SpawnRunner } from '#libs/host';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { agentConfigIn } from '../testing/agent-config.js';
import { listFormerChecks } from './upgrade-checks.js';

const DAEMON_UID = 1;
const commands = new SpawnRunner();
const target = { address: '192.0.2.1', port: 80, mark: null, sourceAddress: null, virtualAddress: '192.0.2.80' };
const parse = (check: object) => healthCheckSpec.parse({ timeoutMs: 20_000, ...check });
let base: string;

beforeEach(async () => {
  base = await mkdtemp(join(tmpdir(), 'directorate-upgrade-checks-'));
  await chmod(base, 0o755);
});
afterEach(() => rm(base, { recursive: true }));

/** Starts with a stored document that has these checks, and returns which of them pass. */
async function start(own: readonly object[], ofSorryServer: readonly object[] = []): Promise<boolean[]> {
  const config = agentConfigIn(base, 0);
  const directory = new StateDirectory(config.stateDir);
  await directory.prepare();
  const service = {
    health: { checks: own.map(parse) },
    pool: { sorryServers: [{ health: { checks: ofSorryServer.map(parse) } }] },
  };
  const document = { director: { virtualServices: [service] } } as unknown as MachineState;
  const log = new Log('error', () => undefined, () => new Date()); // prettier-ignore
  await listFormerChecks({ config, directory, log, host: { commands }, document: () => document });
  const tools = createProbeTools(commands, config.allowedChecksFile);
  return Promise.all([...own, ...ofSorryServer].map(async (check) => (await probe(parse(check), target, tools)).ok));
}

describe.runIf(process.getuid?.() === 0)('the first start after an upgrade', () => {
  const script = { kind: 'program', user: 'daemon', argv: ['/bin/sh', '-c', 'test "$2" = 80', 'sh'] };

  it("keeps the existing checks working, but reads none of root's private files", async () => {
    const files = ['flag', 'of-daemon', 'of-root'].map((name) => join(base, name));
    for (const file of files) await writeFile(file, 'up', { mode: 0o600 });
    const [flag = '', ofDaemon = '', ofRoot = ''] = files;
    await chown(ofDaemon, DAEMON_UID, DAEMON_UID);
    const checks = [{ file: flag }, { file: ofDaemon, expect: 'up' }, { file: ofRoot, expect: 'up' }];
    expect(
      await start(
        checks.map((check) => ({ kind: 'file', ...check })),
        [script],
      ),
    ).toEqual([true, true, false, true]);
  });

  it('is the only start that lists anything, even if the list is deleted', async () => {
    expect(await start([script])).toEqual([true]);
    expect(await start([script, { kind: 'program', argv: ['/bin/true'] }])).toEqual([true, false]);
    await rm(agentConfigIn(base, 0).allowedChecksFile);
    expect(await start([script])).toEqual([false]);
  });

  it('lists nothing later on a node that had no such checks', async () => {
    await start([]);
    expect(await start([script])).toEqual([false]);
  });
});
