import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, type ChangeOptions, changeQuery, reportChange } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { siteOf } from './lookup/find-site.js';

/** Adds `sites prove-domain | release-domain`. */
export function addDomainOwnership(noun: Command, sessionOf: SessionOf): void {
  asChange(noun.command('prove-domain <site> <domain>'))
    .description("confirm that a domain is the site owner's; only an operator needs no TXT record")
    .action(async (name: string, domain: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, name)).body.id }, query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/sites/{id}/prove-domain', { params, body: { domain } });
      await reportChange(session, unwrap(answer).body, options);
    });

  asChange(noun.command('release-domain <domain>'))
    .description('take a domain and all names in it from the sites that have them')
    .action(async (domain: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/sites/release-domain', { params, body: { domain } });
      await reportChange(session, unwrap(answer).body, options);
    });
}
