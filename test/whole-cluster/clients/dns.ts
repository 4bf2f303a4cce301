import { Resolver } from 'node:dns/promises';
import { waitUnless } from '../../../lab/src/checks/expect.js';
import { SITE, VIRTUAL_IP } from '../cluster/layout.js';

/** Asks the cluster's name servers for the site's address. Like a real resolver, it repeats a lost question once. */
export async function resolveSite(): Promise<void> {
  // A new resolver has a new source port and an empty cache.
  const resolver = new Resolver({ timeout: 2000, tries: 2 });
  resolver.setServers([VIRTUAL_IP]);
  const answer = (await resolver.resolve4(SITE.domain)).join(', ');
  waitUnless(answer === VIRTUAL_IP, `a wrong address: ${answer}`);
}
