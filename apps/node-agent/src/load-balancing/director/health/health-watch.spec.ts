import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CheckEngine } from '#libs/checks';
import { serviceHealth } from '#libs/contracts';
import { PendingEffects } from '../../../machine-state/pending-effects.js';
import { systemClock } from '../../../shared/clock.js';
import { realServer, web } from '../../../testing/machine-rig.js';
import { HealthWatch } from './health-watch.js';

const OPEN_PORT = 8080;
const server = realServer('10.0.0.11');

describe(HealthWatch.name, () => {
  let effects: PendingEffects;
  let watch: HealthWatch;
  const checkPort = (port: number, more = {}) => {
    const health = serviceHealth.parse({ checks: [{ name: 'port', kind: 'tcp', port, path: 'real-server', ...more }] });
    watch.sync([{ ...web, realServers: [server], health }]);
  };
  const readStateWhenConfirmed = async () => [await effects.waitForAll(), watch.health(web.id, server.id)?.state];

  beforeEach(() => {
    effects = new PendingEffects(systemClock);
    watch = new HealthWatch({
      engine: (onChange) =>
        new CheckEngine({
          probe: (_check, { port }) => Promise.resolve({ ok: port === OPEN_PORT, reason: '', latencyMs: 1, raw: null }),
          monotonicMs: () => performance.now(),
          now: () => new Date(),
          random: () => 0.5,
          onChange,
        }),
      markOf: () => null,
      ownAddress: () => null,
      effects,
      onChange: vi.fn(),
      onFailureChange: vi.fn(),
    });
  });
  afterEach(() => watch.stop());

  it('confirms a new server, and a corrected check, only with the first result', async () => {
    checkPort(8000);
    expect(await readStateWhenConfirmed()).toEqual([[], 'down']);
    checkPort(OPEN_PORT);
    expect(await readStateWhenConfirmed()).toEqual([[], 'up']);
  });

  it('does not wait for a check whose timing alone has changed', async () => {
    checkPort(OPEN_PORT);
    await effects.waitForAll();
    checkPort(OPEN_PORT, { intervalMs: 9000 });
    expect(effects.isIdle).toBe(true);
  });
});
