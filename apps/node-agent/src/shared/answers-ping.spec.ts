import { expect, it } from 'vitest';
import { isNodeSilent } from './answers-ping.js';

const [DEAD, ALIVE, BRIDGE, UNSENT] = ['10.0.0.2', '10.0.1.2', '172.17.0.1', '10.0.2.2'];
const CODES: Record<string, string> = { [DEAD]: 'ETIMEDOUT', [UNSENT]: 'EMFILE' };
const ping = ({ address }: { address: string }) =>
  address in CODES ? Promise.reject(Object.assign(new Error('failed'), { code: CODES[address] })) : Promise.resolve(1);

it.each([
  ['answers nowhere', [DEAD], true],
  ['answers at one address', [DEAD, ALIVE], false],
  ['has a container bridge with the same address as this node', [DEAD, BRIDGE], true],
  ['is this node', [BRIDGE], false],
  ['could not be pinged because of a fault of this node', [UNSENT], false],
  ['is dead, and also has an address without a route', [DEAD, UNSENT], true],
])('judges a node that %s', async (_case, addresses, isSilent) => {
  expect(await isNodeSilent({ ping }, addresses, [{ address: BRIDGE }])).toBe(isSilent);
});
