import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { syncDaemon, type SyncDaemon } from '#libs/contracts';
import {
  NO_SETTINGS,
  planSettings,
  renderSettingsStep,
  type SettingsSeen,
  type SettingsStep,
  type DesiredSettings,
} from './settings-plan.js';

const daemon = (part: Partial<SyncDaemon> = {}): SyncDaemon =>
  syncDaemon.parse({ state: 'master', interface: 'eth0', ...part });
const fresh: SettingsSeen = {
  kernel: { expire_nodest_conn: '0', conn_reuse_mode: '1', conntrack: '0' },
  timeouts: { tcpSeconds: 900, tcpFinSeconds: 120, udpSeconds: 300 },
  sync: [],
}; // prettier-ignore
const desired = (part: Partial<DesiredSettings> = {}): DesiredSettings => ({
  kernel: {}, sync: [], timeouts: { tcpSeconds: null, tcpFinSeconds: null, udpSeconds: null }, ...part,
}); // prettier-ignore

/**
 * Returns the kernel's settings after the steps. A sync daemon whose packet length should follow the MTU gets a
 * concrete length.
 */
function after(seen: SettingsSeen, steps: readonly SettingsStep[]): SettingsSeen {
  let { kernel, timeouts, sync } = seen;
  for (const step of steps) {
    if (step.kind === 'set') kernel = { ...kernel, [step.name]: step.value };
    if (step.kind === 'set-timeouts') timeouts = step.timeouts;
    if (step.kind === 'stop-daemon') sync = sync.filter(({ state }) => state !== step.state);
    if (step.kind === 'start-daemon') {
      if (sync.some(({ state }) => state === step.daemon.state)) throw new Error('Daemon has already run');
      sync = [...sync, { ...step.daemon, maxLength: step.daemon.maxLength ?? 1472, group: step.daemon.group ?? '224.0.0.81' }];
    }
  }
  return { kernel, timeouts, sync };
} // prettier-ignore

const someDaemon = (state: SyncDaemon['state']): fc.Arbitrary<SyncDaemon> =>
  fc.record({
    state: fc.constant(state),
    syncId: fc.nat(255),
    maxLength: fc.option(fc.integer({ min: 1024, max: 1400 })),
    interface: fc.constantFrom('eth0', 'eth1'),
    group: fc.option(fc.constantFrom('224.0.0.81', '239.1.1.1')),
    port: fc.constantFrom(8848, 9000),
    ttl: fc.integer({ min: 1, max: 9 }),
  });
const someSync = fc
  .tuple(fc.option(someDaemon('master')), fc.option(someDaemon('backup')))
  .map((daemons) => daemons.filter((one) => one !== null));
const second = fc.integer({ min: 1, max: 5000 });
const someDesired: fc.Arbitrary<DesiredSettings> = fc.record({
  kernel: fc.dictionary(fc.constantFrom('expire_nodest_conn', 'conn_reuse_mode', 'conntrack', 'est_nice'), fc.constantFrom('0', '1', '2')),
  timeouts: fc.record({ tcpSeconds: fc.option(second), tcpFinSeconds: fc.option(second), udpSeconds: fc.option(second) }),
  sync: someSync,
}); // prettier-ignore
const someSeen: fc.Arbitrary<SettingsSeen> = fc.record({
  kernel: fc.record({ expire_nodest_conn: fc.constantFrom('0', '1'), conn_reuse_mode: fc.constantFrom('0', '1'), conntrack: fc.constantFrom('0', '1') }),
  timeouts: fc.record({ tcpSeconds: second, tcpFinSeconds: second, udpSeconds: second }),
  sync: someSync.map((daemons) => daemons.map((one) => ({ ...one, maxLength: one.maxLength ?? 1472, group: one.group ?? '224.0.0.81' }))),
}); // prettier-ignore

describe(planSettings.name, () => {
  it('applies the desired settings, then plans no steps, then restores the original values', async () => {
    await fc.assert(
      fc.property(someSeen, fc.array(someDesired, { minLength: 1, maxLength: 4 }), (original, desired) => {
        let [seen, managed] = [original, NO_SETTINGS];
        for (const one of desired) {
          const plan = planSettings(one, seen, managed);
          seen = after(seen, plan.steps);
          managed = plan.after;
          expect(planSettings(one, seen, managed).steps).toEqual([]);
          for (const [name, value] of Object.entries(one.kernel)) if (name !== 'est_nice') expect(seen.kernel[name]).toBe(value);
          for (const { state, syncId } of one.sync) expect(seen.sync).toContainEqual(expect.objectContaining({ state, syncId }));
        }
        const back = planSettings(null, seen, managed);
        expect(after(seen, back.steps)).toEqual({ ...original, sync: expect.arrayContaining([...original.sync]) as unknown });
        expect(after(seen, back.steps).sync).toHaveLength(original.sync.length);
        expect(back.after).toEqual(NO_SETTINGS);
      }),
    );
  }); // prettier-ignore

  it('remembers the original value through drift and later changes', () => {
    const first = planSettings(desired({ kernel: { conntrack: '1' } }), fresh, NO_SETTINGS);
    const drifted = { ...fresh, kernel: { ...fresh.kernel, conntrack: '7' } };
    const second = planSettings(desired({ kernel: { conntrack: '1' } }), drifted, first.after);
    expect(second.steps.map(renderSettingsStep)).toEqual(['sysctl -w net.ipv4.vs.conntrack=1']);
    expect(second.after.kernel).toEqual({ conntrack: '0' });
  });

  it('reports settings that an older kernel lacks, and applies the rest', () => {
    const plan = planSettings(desired({ kernel: { est_nice: '1', conntrack: '1' } }), fresh, NO_SETTINGS);
    expect(plan.unknown).toEqual(['est_nice']);
    expect(plan.steps.map(renderSettingsStep)).toEqual(['sysctl -w net.ipv4.vs.conntrack=1']);
  });

  it('leaves timeouts alone unless one is configured, and then sets all three', () => {
    expect(planSettings(desired(), fresh, NO_SETTINGS).steps).toEqual([]);
    const timeouts = { tcpSeconds: null, tcpFinSeconds: 30, udpSeconds: null };
    const plan = planSettings(desired({ timeouts }), fresh, NO_SETTINGS);
    expect(plan.steps.map(renderSettingsStep)).toEqual(['ipvsadm --set 900 30 300']);
  });

  it('restarts a sync daemon only when its settings differ', () => {
    const started = planSettings(desired({ sync: [daemon({ syncId: 7 })] }), fresh, NO_SETTINGS);
    expect(started.steps.map(renderSettingsStep)).toEqual([
      'ipvsadm --start-daemon master --mcast-interface eth0 --syncid 7 --mcast-port 8848 --mcast-ttl 1',
    ]);
    const seen = after(fresh, started.steps);
    expect(planSettings(desired({ sync: [daemon({ syncId: 7 })] }), seen, started.after).steps).toEqual([]);
    const other = planSettings(desired({ sync: [daemon({ syncId: 8 })] }), seen, started.after);
    expect(other.steps.map(({ kind }) => kind)).toEqual(['stop-daemon', 'start-daemon']);
  });

  it.each([
    ['drop_entry', '1', '2'],
    ['sync_threshold', '3  50', '3 50'],
  ])('treats the kernel’s own %s as matching the desired value: %s, seen %s', (name, value, seen) => {
    const plan = planSettings(
      desired({ kernel: { [name]: value } }),
      { ...fresh, kernel: { [name]: seen } },
      { ...NO_SETTINGS, kernel: { [name]: '0' } },
    );
    expect(plan.steps).toEqual([]);
  });

  it.each([
    [
      { state: 'backup', maxLength: 500 },
      { maxLength: 1024, group: '224.0.0.81' },
    ],
    [
      { state: 'master', maxLength: 65_507, group: 'FF02:0::81' },
      { maxLength: 65_487, group: 'ff02::81' },
    ],
  ] as const)('keeps a sync daemon whose packet length the kernel adjusted: %j', (wanted, present) => {
    const sync = [daemon(wanted)];
    const seen = { ...fresh, sync: [daemon({ ...wanted, ...present })] };
    const managed = { ...NO_SETTINGS, sync: [{ state: wanted.state, former: null }] };
    expect(planSettings(desired({ sync }), seen, managed).steps).toEqual([]);
  });

  it('leaves a foreign sync daemon running unless it is asked to stop it', () => {
    const seen = { ...fresh, sync: [daemon({ state: 'backup' })] };
    expect(planSettings(desired(), seen, NO_SETTINGS).steps).toEqual([]);
  });
});
