import { readFile } from 'node:fs/promises';
import { setImmediate as yieldToTasks } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { type RoleShutdownParts, roleShutdownSteps } from '../redundancy/role-shutdown.js';
import { Log } from '../shared/log.js';
import { FakeClock } from '../testing/fake-clock.js';
import { NodeShutdown, type ShutdownStep } from './node-shutdown.js';
import { type ShutdownParts, shutdownStages } from './shutdown-stages.js';

const UNIT_FILE = 'packaging/directorate-agent/usr/lib/systemd/system/directorate-shutdown.service';
const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore

/** Parts that record their calls. A call that is listed in `outcomes` ends as given there. */
function recordingParts(
  calls: string[],
  outcomes: Record<string, () => Promise<void>> = {},
): ShutdownParts & RoleShutdownParts {
  const step = (name: string) => (): Promise<void> => {
    calls.push(name);
    return outcomes[name]?.() ?? Promise.resolve();
  };
  const roleParts: RoleShutdownParts = {
    sites: { stopServersOnce: step('stop nginx') },
    redundancy: {
      handOverRoles: (isChosen) =>
        step(isChosen({ id: 'manager', kind: 'manager' }) ? 'hand over all' : 'hand over others')(),
      stop: step('release'),
      passLead: step('pass lead'),
    },
    storage: {
      unmountOwnExport: step('unmount'),
      waitForFailovers: step('await stores'),
    },
  };
  const steps = (call: string, name = call): ShutdownStep[] => [{ name, run: step(call) }];
  return {
    ...roleParts,
    features: [
      { shutdown: { handOverAddresses: steps('withdraw', 'hand over the virtual IPs') } },
      { shutdown: { disconnectReplicas: steps('disconnect') } },
      { shutdown: { drain: steps('drain sites', 'drain the sites'), stopServers: steps('stop nginx') } },
      { shutdown: { drain: steps('drain gateway'), stopServers: steps('stop gateway') } },
      { shutdown: { drain: steps('drain name server') } },
      { shutdown: roleShutdownSteps(roleParts) },
    ],
    reconciler: { stop: step('stop reconciler') },
    programUpdates: { stop: step('stop updates') },
  };
}

describe(NodeShutdown.name, () => {
  it('stops nothing while a drain lasts, and continues after a step that hangs or fails', async () => {
    const [calls, clock] = [[] as string[], new FakeClock()];
    const parts = recordingParts(calls, {
      'drain sites': () => new Promise(() => undefined),
      withdraw: () => Promise.reject(new Error('no other director')),
    });
    const shutdown = new NodeShutdown(shutdownStages(parts), clock, silent);
    const [result, again] = [shutdown.prepare(), shutdown.prepare()];
    await yieldToTasks();
    expect(calls.splice(0)).toEqual(['stop updates', 'drain sites', 'drain gateway', 'drain name server']);
    clock.pass(45_000);
    expect((await result).failures).toEqual([
      'Could not drain the sites: no end in 45 s',
      'Could not hand over the virtual IPs: no other director',
    ]);
    await again;
    expect(calls).toEqual([
      'withdraw',
      'hand over others',
      'await stores',
      'hand over all',
      'stop reconciler',
      'stop nginx',
      'stop gateway',
      'unmount',
      'release',
      'disconnect',
      'pass lead',
    ]);
  });

  it('ends before systemd gives up', async () => {
    const timeoutSeconds = Number(/^TimeoutStopSec=(\d+)$/m.exec(await readFile(UNIT_FILE, 'utf8'))?.[1]);
    const limits = shutdownStages(recordingParts([])).map(({ limitSeconds }) => limitSeconds);
    expect(limits.reduce((sum, seconds) => sum + seconds)).toBeLessThan(timeoutSeconds);
  });
});
