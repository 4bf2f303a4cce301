import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { type ControlledOptions, idempotent } from '../../change.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { listAll } from '../../lookup.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { siteOf, sitesPage } from '../sites/lookup/find-site.js';
import { addToolStatus } from '../web-tools/web-tools.js';

type Authority = Schemas['CertificateAuthorityView'];
type ServiceDomain = Schemas['ServiceDomainView'];
type Site = Schemas['SiteView'];

const kind = kindOf('certificate-authority');
const CHECK = { pollMs: 1000, polls: 30 };

const AUTHORITY_COLUMNS: readonly Column<Authority>[] = [
  ...fieldColumns(kind),
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];

const SITE_COLUMNS: readonly Column<Site>[] = [
  { heading: 'SITE', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ status }) => status.automaticHttps.state },
  { heading: 'CA', cell: ({ status }) => status.automaticHttps.authority },
  { heading: 'EXPIRES', cell: ({ status }) => status.certificate?.expiresAt ?? null },
  { heading: 'REASON', cell: ({ status }) => status.automaticHttps.reason },
];

const NAME_COLUMNS: readonly Column<Schemas['HttpsNameView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SECURED', cell: ({ isSecured }) => isSecured },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

/** Adds `certificate-authorities list | show | add | update | remove | replace-key`. */
export function addCertificateAuthorities(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program
    .command('certificate-authorities')
    .alias('cas')
    .description('manage the ACME CAs for automatic HTTPS');
  addKindCommands<Authority, Authority, ControlledOptions>(noun, sessionOf, {
    kind,
    columns: AUTHORITY_COLUMNS,
    flags: fieldFlags(kind, prompt),
    help: { add: 'add a certificate authority and accept its terms of service' },
  });
  noun
    .command('replace-key')
    .description('replace the key of the ACME accounts; the accounts and the certificates stay')
    .action(async (_options: unknown, command: Command) => {
      const { api, printer } = sessionOf(command);
      const { body } = unwrap(await api.POST('/api/v1/acme-account/keys', { params: { header: idempotent() } }));
      printer.text('The key is replaced. A certificate authority has the new key once it is ready again.', body);
    });
}

/** Adds `service-domains list | show | add | update | remove`. */
export function addServiceDomains(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const domainKind = kindOf('service-domain');
  const noun = program.command('service-domains').description('name the panel, SMS, Adminer and webmail');
  addKindCommands<ServiceDomain, ServiceDomain, ControlledOptions>(noun, sessionOf, {
    kind: domainKind,
    columns: [
      ...fieldColumns(domainKind),
      { heading: 'STATE', cell: ({ status }) => status.state },
      { heading: 'REASON', cell: ({ status }) => status.reason },
    ],
    flags: fieldFlags(domainKind, prompt),
  });
  addToolStatus(noun, sessionOf);
}

/** Adds `sites https status | check`. */
export function addHttps(sites: Command, sessionOf: SessionOf): void {
  const noun = sites.command('https').description('follow the automatic certificates of sites');

  noun
    .command('status [site]')
    .description('show which sites or names have an automatic certificate, and why the others wait')
    .action(async (name: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      if (name === undefined) session.printer.list(await listAll(sitesPage(session), {}), SITE_COLUMNS);
      else printStatus(session, (await siteOf(session, name)).body.status.automaticHttps);
    });

  noun
    .command('check <site>')
    .description("check the site's names now, such as after a change in DNS, and order a certificate if one is due")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      printStatus(session, await checkNow(session, (await siteOf(session, name)).body.id));
    });
}

/** The check has ended when the next one is no longer the one that was requested. */
async function checkNow(session: Session, id: string): Promise<Schemas['HttpsStatusView']> {
  const params = { path: { id }, header: idempotent() };
  const requested = unwrap(await session.api.POST('/api/v1/sites/{id}/https/checks', { params })).body;
  let status = requested;
  for (
    let polls = 0;
    polls < CHECK.polls && status.nextCheckAt !== null && status.nextCheckAt === requested.nextCheckAt;
    polls++
  ) {
    await session.sleep(CHECK.pollMs);
    status = (await siteOf(session, id)).body.status.automaticHttps;
  }
  return status;
}

function printStatus({ printer }: Session, status: Schemas['HttpsStatusView']): void {
  printer.table(status, status.names, NAME_COLUMNS);
  printer.note(safeText(summarizeStatus(status)));
}

export function summarizeStatus(status: Schemas['HttpsStatusView']): string {
  const { state, reason, names, authority, renewsAt, renewalExplanationUrl, nextCheckAt } = status;
  const sentences = [
    `State: ${state}.`,
    state !== 'failing' && names.some((name) => name.reason !== null && reason.endsWith(name.reason)) ? '' : reason,
    authority === null || renewsAt === null ? '' : `Issued by ${authority}, renewal on ${renewsAt}.`,
    renewalExplanationUrl === null ? '' : `The CA explains this time at ${renewalExplanationUrl}`,
    nextCheckAt === null ? '' : `Next check: ${nextCheckAt}.`,
  ];
  return sentences.filter((sentence) => sentence !== '').join(' ');
}
