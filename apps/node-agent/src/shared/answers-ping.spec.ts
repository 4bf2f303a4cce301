import { expect, it } from 'vitest';
import { isNodeSilent } from './answers-ping.js';

const [DEAD, ALIVE, BRIDGE, UNSENT] = ['10.0.0.2', '10.0.1.2', '172.17.0.1', '10.0.2.2'];
const [FILTERED, WITHOUT_AGENT] = ['10.0.3.2', '10.0.4.2'];
const failWith =
  (codes: Record<string, string>) =>
  ({ address }: { address: string }) =>
    address in codes ? Promise.reject(Object.assign(new Error('failed'), { code: codes[address] })) : Promise.resolve();
const FAILURES = { [DEAD]: 'ETIMEDOUT', [UNSENT]: 'EMFILE' };
const echo = failWith({ ...FAILURES, [FILTERED]: 'ETIMEDOUT', [WITHOUT_AGENT]: 'ETIMEDOUT' });
const dialer = {
  ping: (target: { address: string }) => echo(target).then(() => 1),
  connect: failWith({ ...FAILURES, [WITHOUT_AGENT]: 'ECONNREFUSED' }),
};

it.each([
  ['answers nowhere', [DEAD], true],
  ['answers at one address', [DEAD, ALIVE], false],
  ['has a container bridge with the same address as this node', [DEAD, BRIDGE], true],
  ['is behind a firewall that drops pings', [FILTERED], false],
  ['is behind such a firewall, and has lost its agent', [WITHOUT_AGENT], false],
  ['is this node', [BRIDGE], false],
  ['could not be pinged because of a fault of this node', [UNSENT], false],
  ['is dead, and also has an address without a route', [DEAD, UNSENT], true],
])('judges a node that %s', async (_case, addresses, isSilent) => {
  expect(await isNodeSilent(dialer, addresses, [{ address: BRIDGE }])).toBe(isSilent);
});
