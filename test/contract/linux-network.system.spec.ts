import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { beside, canMakeNamespaces, here, ip, run, setUp, tearDown } from './namespaces.js';
import { LinuxNetwork } from '#libs/host';

describe.skipIf(!(await canMakeNamespaces()))(`${LinuxNetwork.name} in namespaces of its own`, () => {
  let folder: string;
  const inside = (...args: string[]): Promise<{ stdout: string }> =>
    run('ip', ['netns', 'exec', here, process.execPath, join(folder, 'contract.mjs'), ...args]);

  beforeAll(async () => {
    folder = await setUp('host-contract.ts');
  }, 30_000);
  afterAll(() => tearDown(folder));

  it('meets the network contract', { timeout: 60_000 }, async () => {
    const { stdout } = await inside('network', 'eth0').catch((error: unknown) => error as { stdout: string });
    const results = stdout.split('\n').filter((line) => /^(not )?ok /.test(line));
    expect(results.filter((line) => line.startsWith('not'))).toEqual([]);
    expect(results.length).toBeGreaterThan(5);
  });

  it('reads the network again only when it has changed', { timeout: 60_000 }, async () => {
    // The kernel also reports a change when a link-local address has passed the check for duplicates.
    const listSettled = () =>
      run('ip', ['-n', here, '-6', 'addr', 'show', 'dev', 'eth0', 'scope', 'link', '-tentative']);
    await expect.poll(async () => (await listSettled()).stdout, { timeout: 30_000 }).toContain('fe80::');
    expect((await inside('readings', 'eth0', '10.97.0.70')).stdout.trim()).toBe('2 2 4');
    expect((await inside('route-readings', 'eth0', '10.97.0.69')).stdout.trim()).toBe('1 1 2');
    expect((await inside('mark-readings', 'eth0', '10.97.0.69')).stdout.trim()).toBe('1 1 2');
  });

  it.each([
    ['eth0:1', '10.97.0.71'],
    ['eth0web', '10.97.0.72'],
  ])('finds the device of an address with the label %s', { timeout: 20_000 }, async (label, address) => {
    await ip('-n', here, 'addr', 'add', `${address}/24`, 'dev', 'eth0', 'label', label);
    const { stdout: mac } = await run('ip', ['netns', 'exec', here, 'cat', '/sys/class/net/eth0/address']);
    expect((await inside('device-of', 'eth0', address)).stdout).toBe(`eth0 ${mac}`);
  });

  it.each([
    ['10.97.0.3', 'alive'],
    ['fd97::3', 'alive'],
    ['10.97.0.99', 'silent'],
    ['fd97::99', 'silent'],
    ['192.0.2.1', 'unknown'],
  ])('uses ARP to find that the host at %s, which drops pings, is %s', { timeout: 20_000 }, async (address, sign) => {
    for (const setting of ['net.ipv4.icmp_echo_ignore_all=1', 'net.ipv6.icmp.echo_ignore_all=1']) {
      await run('ip', ['netns', 'exec', beside, 'sysctl', '-qw', setting]);
    }
    expect((await inside('sign', 'eth0', address)).stdout.trim()).toBe(sign);
  });

  it.each([
    ['10.97.0.80', 'announce'],
    ['fd97::80', 'announce'],
    ['10.97.0.81', 'announce-socat'],
    ['fd97::81', 'announce-socat'],
  ])('announces to neighbours that %s has moved here (%s)', { timeout: 20_000 }, async (address, way) => {
    const former = '02:00:00:00:00:99';
    await ip('-n', beside, 'neigh', 'replace', address, 'lladdr', former, 'dev', 'eth0', 'nud', 'stale');
    const length = address.includes(':') ? ['/128', 'nodad'] : ['/32'];
    await ip('-n', here, 'addr', 'add', `${address}${length[0] ?? ''}`, 'dev', 'eth0', ...length.slice(1));
    await inside(way, 'eth0', address);
    const { stdout } = await run('ip', ['-n', beside, 'neigh', 'show', address]);
    const { stdout: mac } = await run('ip', ['netns', 'exec', here, 'cat', '/sys/class/net/eth0/address']);
    expect(stdout).toContain(mac.trim());
  });

  it.each([
    ['10.97.0.3', true],
    ['fd97::3', true],
    ['10.97.0.90', false],
    ['fd97::90', false],
    ['10.97.0.2', false],
    ['fd97::2', false],
  ])('probes the network segment for another owner of %s', { timeout: 20_000 }, async (address, isTaken) => {
    const { stdout } = await inside('ask', 'eth0', address);
    const { stdout: mac } = await run('ip', ['netns', 'exec', beside, 'cat', '/sys/class/net/eth0/address']);
    expect(stdout.trim()).toBe(isTaken ? mac.trim() : 'nobody');
  });
});
