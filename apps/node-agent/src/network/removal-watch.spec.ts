import { expect, it } from 'vitest';
import { checkRemovals } from './removal-watch.js';

const [VIRTUAL_IP, OWN_IP] = ['10.0.0.80', '10.0.0.2'];
const SENDERS = { kernel: 0, networkd: 7, keepalived: 8, ip: 9 };

it.each([
  [
    'names a network manager',
    { [VIRTUAL_IP]: SENDERS.networkd },
    ['repair', 'systemd-networkd removed 10.0.0.80 from eth0'],
  ],
  [
    'names a flush',
    { [VIRTUAL_IP]: SENDERS.ip, [OWN_IP]: SENDERS.ip },
    ['repair', 'A reset of the interface removed 10.0.0.80 from eth0'],
  ],
  ['reports no ordinary failover', { [VIRTUAL_IP]: SENDERS.keepalived, [OWN_IP]: SENDERS.ip }, ['repair']],
  ['reports no expiry', { [VIRTUAL_IP]: SENDERS.kernel, [OWN_IP]: SENDERS.kernel }, ['repair']],
  ["ignores the host's own addresses", { [OWN_IP]: SENDERS.networkd }, []],
])('%s', async (_, removed, expected) => {
  const calls: string[] = [];
  await checkRemovals({
    removals: {
      read: () => Object.entries(removed).map(([address, senderPort]) => ({ device: 'eth0', address, senderPort })),
      findNetworkManager: (port) => Promise.resolve(port === SENDERS.networkd ? 'systemd-networkd' : null),
    },
    isClusterAddress: (_device, address) => address === VIRTUAL_IP,
    repair: () => calls.push('repair'),
    report: ({ message }) => calls.push(message.replace(/\. .*/, '')),
  });
  expect(calls).toEqual(expected);
});
