import type { Schemas } from '#libs/api-client';
import { eventually, expectEqual, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { APP_SERVERS, type HostingCluster } from '../sites/hosting-cluster.js';
import { SiteClient } from '../../shared/clients/site-client.js';

const [READY, ELSEWHERE, OLD_IPV6] = ['ready.example', 'elsewhere.example', 'old-ipv6.example'];
const PAGE = { status: 200, text: 'secured' };

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const { ca, nodes } = cluster;
  const [, , third] = APP_SERVERS;
  const untilSecured = (domain: string, address?: string): Promise<unknown> =>
    eventually(`a trusted certificate for ${domain}`, PATIENCE_MS, async () => {
      const { status, text } = await new SiteClient(cluster, domain, address).request('/page.txt');
      waitUnless(status === PAGE.status && text === PAGE.text, text);
      return true;
    });

  await ca.changeDns('add-a', { host: ELSEWHERE, addresses: ['10.86.0.250'] });
  await ca.changeDns('add-aaaa', { host: OLD_IPV6, addresses: ['fd86::250'] });
  const site = await cluster.create<Schemas['SiteView']>('/sites', {
    name: 'acme',
    spec: { domains: [READY, ELSEWHERE, OLD_IPV6] },
  });
  await cluster.writePage(site, 'page.txt', PAGE.text);
  await untilSecured(READY);
  const { names } = (await nodes.api.get<Schemas['SiteView']>(`/sites/${site.id}`)).status.automaticHttps;
  const recordOf = (domain: string): string | undefined =>
    /\bA+ record/.exec(names.find(({ name }) => name === domain)?.reason ?? '')?.[0];
  expectEqual([ELSEWHERE, OLD_IPV6].map(recordOf), ['A record', 'AAAA record'], 'what the other names wait for');
  measure('the name that is ready is secured, and the others name their wrong DNS record');

  await nodes.powerOff(third);
  await ca.changeDns('clear-a', { host: ELSEWHERE });
  await ca.changeDns('clear-aaaa', { host: OLD_IPV6 });
  await nodes.api.send('POST', `/sites/${site.id}/https/checks`);
  for (const domain of [ELSEWHERE, OLD_IPV6]) await untilSecured(domain);
  measure(`the corrected names are secured while ${third.name} is dead`);

  await nodes.powerOn(third);
  for (const { ipv4 } of APP_SERVERS) await untilSecured(OLD_IPV6, ipv4);
}

export const acme: Scenario<HostingCluster> = {
  name: 'acme',
  about: 'names are secured through the virtual IP as their DNS becomes right, also while a node is dead',
  run,
};
