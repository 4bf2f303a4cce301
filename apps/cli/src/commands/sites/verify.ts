import { randomBytes } from 'node:crypto';
import { domainToASCII } from 'node:url';
import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { visit } from '#libs/sites';
import { idempotent } from '../../change.js';
import type { Session, SessionOf } from '../../session.js';
import { waitForTrial, printTrial } from '../load-balancing/check-trials.js';
import { siteOf } from './lookup/find-site.js';
import { verifyParts } from './verify-parts.js';
import { listAllAddresses } from './site-addresses.js';

type Site = Schemas['SiteView'];

const WAIT_SECONDS = 120;
const POLL_MS = 1000;

/** Adds `sites verify`, which checks that every node serves a site. */
export function addVerify(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('verify [site]')
    .description(
      'test the pages, certificate, databases, SFTP and cron jobs of a site; without a site, test with a temporary one',
    )
    .action(async (name: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      if (name !== undefined) return verifySite(session, (await siteOf(session, name)).body);
      const site = await makeSite(session);
      try {
        await waitUntilServed(session, site);
        await verifySite(session, site);
      } finally {
        await removeSite(session, site);
      }
    });
}

async function verifySite(session: Session, site: Site): Promise<void> {
  const { id, spec } = site;
  const params = { path: { id }, header: idempotent() };
  const { object } = unwrap(await session.api.POST('/api/v1/sites/{id}/proof', { params })).body;
  if (object === null) return;
  const trial = await waitForTrial(session, object);
  const domain = (spec.domains[0] ?? '').replace(/^\*\./, 'www.');
  const visits = await Promise.all(
    listAllAddresses(site).map((virtualIp) => visit({ virtualIp, domain: domainToASCII(domain) })),
  );
  try {
    printTrial(session, trial, false);
  } finally {
    session.printer.note(object.visit.reason);
    for (const { reason } of visits) session.printer.note(reason);
  }
  await verifyParts(session, site, domainToASCII(domain));
}

/** The domain ends in `.invalid`, which is reserved (RFC 2606) and so cannot collide with a real site. */
async function makeSite(session: Session): Promise<Site> {
  const name = `proof-${randomBytes(4).toString('hex')}`;
  const body = {
    name,
    spec: { domains: [`${name}.invalid`], php: false, description: 'Temporary site for "directorate sites verify".' },
  };
  const made = unwrap(await session.api.POST('/api/v1/sites', { params: { header: idempotent() }, body })).body;
  if (made.object === null) throw new Error('The API did not return the new site');
  session.printer.note(`Created the temporary site ${name}.`);
  return made.object;
}

/**
 * Waits until every node serves the site. A timeout is not an error, because the verification then names the failing
 * nodes.
 */
async function waitUntilServed({ api, sleep }: Session, { id }: Site): Promise<void> {
  for (let waitedMs = 0; waitedMs < WAIT_SECONDS * 1000; waitedMs += POLL_MS) {
    const { status } = unwrap(await api.GET('/api/v1/sites/{id}', { params: { path: { id } } })).body;
    if (status.state === 'up') return;
    await sleep(POLL_MS);
  }
}

async function removeSite({ api, printer }: Session, { id, name }: Site): Promise<void> {
  unwrap(await api.DELETE('/api/v1/sites/{id}', { params: { path: { id }, header: { 'If-Match': '*' } } }));
  const params = { path: { id }, header: idempotent() };
  unwrap(await api.POST('/api/v1/sites/{id}/purge', { params, body: { confirm: name } }));
  printer.note(`Removed the temporary site ${name}.`);
}
