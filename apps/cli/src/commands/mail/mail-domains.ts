import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { changeQuery, idempotent, reportChange } from '../../change.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import type { Session, SessionOf } from '../../session.js';
import { asRollover, RECORD_COLUMNS, reportFindings, type RolloverOptions, toRollover } from './delivery.js';

type Domain = Schemas['MailDomainView'];

/** Adds the commands of `mail domains` that are about the DNS. */
export function addDomainVerbs(noun: Command, sessionOf: SessionOf): void {
  const addVerb = (
    name: string,
    description: string,
    action: (session: Session, domain: Domain, options: RolloverOptions) => Promise<void> | void,
  ): Command =>
    noun
      .command(`${name} <site> <domain>`)
      .description(description)
      .action(async (site: string, domain: string, options: RolloverOptions, command: Command) => {
        const session = sessionOf(command);
        const { body } = await new KindRequests<Domain>(session, kindOf('mail-domain'), site).find(domain);
        await action(session, body, options);
      });
  addVerb('records', 'list the DNS records that a mail domain needs', ({ printer }, { status }) =>
    printer.list({ items: status.records }, RECORD_COLUMNS),
  );
  addVerb('check', 'look up what would hinder the mail of a domain, and fail on a problem', async (session, { id }) => {
    const params = { path: { id } };
    reportFindings(session, unwrap(await session.api.POST('/api/v1/mail-domains/{id}/checks', { params })).body);
  });
  asRollover(
    addVerb('rotate-key', 'start or finish the rollover of the DKIM key', async (session, { id }, options) => {
      const request = {
        params: { path: { id }, header: idempotent(), query: changeQuery(options) },
        body: toRollover(options),
      };
      const { body } = unwrap(await session.api.POST('/api/v1/mail-domains/{id}/dkim-rollover', request));
      await reportChange(session, body, options);
    }),
  );
}
