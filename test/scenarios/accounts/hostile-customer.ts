import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { messageOf } from '#libs/errors';
import { eventually, expect, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { SiteClient } from '../../shared/clients/site-client.js';
import { provideMailService } from '../mail/mail-setup.js';
import { APP_SERVERS, type HostingCluster } from '../sites/hosting-cluster.js';
import type { Scenario } from '../support/scenario.js';
import { ACCESS, ADMINER_DOMAIN, REMOVED_NODE } from './hostile/access.js';
import { Customer, type Stage } from './hostile/customer.js';
import { MESSAGES } from './hostile/messages.js';
import { NAMES_OF_OTHERS } from './hostile/names.js';
import { PRIVACY } from './hostile/privacy.js';
import { RESTORES } from './hostile/restores.js';
import { SHARED_NODE } from './hostile/shared-node.js';

/** No failover is tried, so a busy host must not cause one. */
const TOLERANCE_SECONDS = 60;
const ATTEMPTS = {
  ...ACCESS,
  ...PRIVACY,
  ...NAMES_OF_OTHERS,
  ...MESSAGES,
  ...SHARED_NODE,
  ...RESTORES,
  ...REMOVED_NODE,
};

async function provideHosting(cluster: HostingCluster): Promise<Stage> {
  const { api } = cluster.nodes;
  await api.finish(await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } }));
  await provideMailService(cluster);
  const [anna, bert] = [await Customer.create(cluster, 'anna'), await Customer.create(cluster, 'bert')];
  // Its certificate needs the virtual service of the sites.
  await cluster.create('/service-domains', { name: 'adminer', spec: { service: 'adminer', domain: ADMINER_DOMAIN } });
  await mkdir(join(cluster.directory, 'backups'));
  await cluster.cli('backups', 'enable', join(cluster.directory, 'backups'));
  await eventually('Adminer', PATIENCE_MS, async () => {
    const { adminer } = await api.get<Schemas['WebToolsView']>('/web-tools');
    waitUnless(adminer.obstacle === null, JSON.stringify(adminer));
    return (await new SiteClient(cluster, ADMINER_DOMAIN, APP_SERVERS[0].ipv4).request('/')).status === 200;
  });
  return { cluster, anna, bert };
}

/** Every attempt is made, so that one run shows all that fails. */
async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const stage = await provideHosting(cluster);
  const failures: string[] = [];
  for (const [promise, attempt] of Object.entries(ATTEMPTS)) {
    try {
      await attempt(stage);
      measure(promise);
    } catch (error) {
      failures.push(promise);
      cluster.nodes.place.say(`  Not true: ${promise}\n    ${messageOf(error)}`);
    }
  }
  expect(failures.length === 0, `not true: ${failures.join('; ')}`);
}

export const hostileCustomer: Scenario<HostingCluster> = {
  name: 'hostile-customer',
  about: 'a customer, the holder of a grant and a site’s code reach nothing of others, and nothing is lost',
  run,
};
