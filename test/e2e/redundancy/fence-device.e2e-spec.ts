import type { AddressInfo } from 'node:net';
import { afterAll, describe, expect, it, vi } from 'vitest';
import type { FenceDevice } from '#libs/contracts';
import { SpawnRunner } from '#libs/host';
import type { Fence } from '#libs/redundancy';
import { FenceWatch } from '../../../apps/node-agent/src/redundancy/partnership/fence-watch.js';
import { FakeClock } from '../../../apps/node-agent/src/testing/fake-clock.js';
import { BOARD_USER, startRedfishBoard } from '../../shared/servers/redfish-board.js';
import { PROXMOX_ID, startProxmox, startVcenter, VCENTER_NAME, type VirtualMachine } from './hypervisors.js';
import { SECRET, startIpmiBoard, startPowerStrip } from './power-devices.js';

let isOn = true;
/** The time that the board takes for each request, on the clock of the watch. */
let requestMs = 0;
const clock = new FakeClock();
const board = await startRedfishBoard('127.0.0.1', 0, {
  isOn: () => {
    clock.pass(requestMs);
    return isOn;
  },
  switchOff: () => (isOn = false),
});
const machine: VirtualMachine = { state: 'on' };
const [proxmox, vcenter] = [await startProxmox(machine), await startVcenter(machine)];
afterAll(() => {
  for (const server of [board, proxmox, vcenter]) server.close();
});

function watchOf(changes: Partial<FenceDevice> = {}): FenceWatch {
  const { port } = board.address() as AddressInfo;
  const watch = new FenceWatch(new SpawnRunner(), () => Promise.resolve(true), clock);
  watch.configure({
    kind: 'redfish',
    host: '127.0.0.1',
    port,
    ...BOARD_USER,
    target: null,
    verifiesCertificate: false,
    ...changes,
  });
  return watch;
}

it.each<[string, Partial<FenceDevice>, string]>([
  ['a wrong password', { password: 'wrong' }, 'check user name and password'],
  ['a certificate that nobody vouches for', { verifiesCertificate: true }, 'certificate verify failed'],
  ['a system that the board does not have', { target: '/redfish/v1/Systems/2' }, 'PowerState'],
])('does not rely on a fence device with %s', async (_what, changes, words) => {
  const watch = watchOf(changes);
  await expect(watch.test()).rejects.toThrow(words);
  expect(watch.fence()).toBeNull();
});

it('warns of a slow board, and still relies on it', async () => {
  const watch = watchOf();
  requestMs = 4000;
  await watch.test();
  expect([watch.slowSeconds, watch.trouble, watch.fence() === null]).toEqual([12, null, false]);
  requestMs = 0;
  await watch.test();
  expect(watch.slowSeconds).toBeUndefined();
});

it('powers nothing off during a test, and can power off afterwards', async () => {
  const watch = watchOf();
  await watch.test();
  expect([isOn, watch.trouble]).toEqual([true, null]);
  await watch.fence()?.switchOff(30_000);
  expect(isOn).toBe(false);
});

it('does not rely on a device that reports "off" for a partner that still answers', async () => {
  isOn = false;
  const watch = watchOf();
  await expect(watch.test()).rejects.toThrow('a different host');
  expect(watch.fence()).toBeNull();
});

const PROXMOX = { kind: 'pve', port: (proxmox.address() as AddressInfo).port, target: PROXMOX_ID } as const;
const VCENTER = { kind: 'vmware_rest', port: (vcenter.address() as AddressInfo).port, target: VCENTER_NAME } as const;

/** Tests the device while the virtual machine runs, and then puts the machine into a state. */
async function testedFence(device: Partial<FenceDevice>, state: VirtualMachine['state']): Promise<Fence | null> {
  machine.state = 'on';
  const watch = watchOf(device);
  await watch.test();
  expect(machine.state).toBe('on');
  machine.state = state;
  return watch.fence();
}

describe('virtual machines', () => {
  it.each([PROXMOX, VCENTER])('are powered off by $kind, also when paused', async (device) => {
    const fence = await testedFence(device, 'paused');
    await fence?.switchOff(60_000);
    expect([machine.state, await fence?.isOff(60_000)]).toEqual(['off', true]);
  });

  it.each([PROXMOX, VCENTER])('fail the test of $kind if they do not exist', async (device) => {
    await expect(watchOf({ ...device, target: '999' }).test()).rejects.toThrow('plug');
  });

  it('are powered off when vCenter has suspended them', async () => {
    const fence = await testedFence(VCENTER, 'suspended');
    expect(await fence?.isOff(60_000)).toBe(false);
    await fence?.switchOff(60_000);
    expect(machine.state).toBe('off');
  });

  it('do not count as fenced while Proxmox has hibernated them', async () => {
    const fence = await testedFence(PROXMOX, 'suspended');
    expect(await fence?.isOff(60_000)).toBe(false);
    await expect(fence?.switchOff(60_000)).rejects.toThrow('is suspended');
  });
});

/** Waits until the simulator answers. */
async function provenFence(device: Partial<FenceDevice>): Promise<Fence | null> {
  const watch = watchOf({ userName: 'fence', password: SECRET, ...device });
  await vi.waitFor(() => watch.test(), 30_000);
  return watch.fence();
}

describe('an IPMI board', () => {
  it('powers its server off, without the password on a command line', async () => {
    const run = vi.spyOn(SpawnRunner.prototype, 'run');
    const { port, read } = await startIpmiBoard();
    const fence = await provenFence({ kind: 'ipmi', port });
    expect(read('power')).toBe('1');
    await fence?.switchOff(60_000);
    expect(read('power')).toBe('0');
    const commandLines = run.mock.calls.flatMap(([{ args }]) => args).join(' ');
    expect(commandLines).toContain('ipmitool');
    expect(commandLines).not.toContain(SECRET);
  });

  it('fails the test with a wrong password', async () => {
    const { port } = await startIpmiBoard();
    await provenFence({ kind: 'ipmi', port });
    await expect(watchOf({ kind: 'ipmi', port, userName: 'fence', password: 'wrong' }).test()).rejects.toThrow(
      'ipmitool failed',
    );
  });
});

describe('a power strip', () => {
  it('switches all outlets of the node off, and no other', async () => {
    const { port, read, write } = await startPowerStrip();
    write('outlet-1', '2');
    await (await provenFence({ kind: 'apc', port, target: '1+3' }))?.switchOff(60_000);
    expect([1, 2, 3].map((outlet) => read(`outlet-${outlet}`))).toEqual(['2', '1', '2']);
  });

  it('is not believed if an outlet stays on, is missing, or has an unknown state', async () => {
    const { port, write } = await startPowerStrip();
    const fence = await provenFence({ kind: 'apc', port, target: '1' });
    write('stuck', '');
    await expect(fence?.switchOff(8000)).rejects.toThrow('does not report that the power is off');
    write('outlet-2', '4');
    for (const [target, words] of [
      ['2', 'state of each outlet'],
      ['9', 'snmpget failed'],
    ] as const)
      await expect(watchOf({ kind: 'apc', port, target, password: SECRET }).test()).rejects.toThrow(words);
  });
});
