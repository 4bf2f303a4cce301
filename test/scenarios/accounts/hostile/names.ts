import { expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import { APP_SERVERS } from '../../sites/hosting-cluster.js';
import { CLIENT } from '../../support/machines.js';
import type { Attempts, Stage } from './customer.js';

const NAMES = ['shop.carla.example', 'webmail.carla.example'];

async function checkNames({ cluster, bert }: Stage): Promise<void> {
  const setDomains = (...more: string[]): string[] => [
    'sites',
    'update',
    bert.name,
    '--domains',
    ['bert.example', ...more].join(),
    '--wait',
  ];
  const showsBert = (domain: string): Promise<boolean> =>
    cluster.nodes
      .run(CLIENT, 'curl', '-sSkL', '--connect-to', `::${APP_SERVERS[0].ipv4}:`, `http://${domain}/owner.txt`)
      .then((text) => text === 'bert');
  await cluster.writePage(bert.site, 'owner.txt', 'bert');
  for (const domain of ['anna.example', 'shop.anna.example', '*.anna.example'])
    await bert.user.expectRefused(/anna\.example|another/, ...setDomains(domain));

  await bert.user.run(...setDomains('*.carla.example', 'shop.carla.example'));
  expectEqual(await Promise.all(NAMES.map(showsBert)), [true, true], 'whether the unproven names are served');
  // Every name has a certificate here, so the names count as used, and only an operator can take them.
  const order = ['accounts', 'order', 'carla', 'carla.example', '--wait'];
  const refusal = await cluster.cliRefused(...order);
  expect(refusal.includes('shop.carla.example'), `the order does not list the names: ${refusal}`);
  await cluster.cli(...order, '--take-over');
  expectEqual(await Promise.all(NAMES.map(showsBert)), [false, false], 'whether Bert still has names of Carla');
  await bert.user.expectRefused(/carla\.example|another/, ...setDomains('shop.carla.example'));
}

export const NAMES_OF_OTHERS: Attempts = { 'a customer keeps no name of a present or a future customer': checkNames };
