import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { describeProof, proofOf, PublicRecords } from './public-records.js';
import type { SiteEntity } from '../model/site.entity.js';
import { readMailService, readPublicMailAddress } from '../../mail/model/mail-service.entity.js';
import { readMailObjects } from '../../mail/model/site-mail.js';

/**
 * Throws unless public DNS shows that the holder of a domain wants it here. A customer could otherwise enter any
 * domain, and would get the mail that other customers send to it.
 */
export async function assertDomainIsProven(
  tx: EntityManager,
  { domain, acceptsMail }: { readonly domain: string; readonly acceptsMail: boolean },
  site: Pick<SiteEntity, 'id' | 'virtualIp' | 'accountId'>,
): Promise<void> {
  const addresses = (await readAddressBook(tx)).listPublished(site.virtualIp);
  const service = (await readMailService(tx))?.spec;
  const hostName = service?.hostName ?? '';
  const [holder, records] = [{ accountId: site.accountId, siteId: site.id }, new PublicRecords()];
  const [proofs, exchanges, published] = await Promise.all([
    records.listProofs(domain),
    records.listExchanges(domain),
    records.listAddresses(domain),
  ]);
  if (proofs.includes(proofOf(holder))) return;

  const addProof = describeProof(holder, domain);
  const refuse = (reason: string, hint: string): DomainError =>
    new OwnerConflict(`${domain} cannot become a mail domain, because ${reason}.`, {
      hint: `${hint} An operator can add the domain without a record.`,
    });
  if (await belongedToAnother(tx, domain, site.accountId))
    throw refuse('its DNS records may be left from its former owner here', `To show that it is yours, ${addProof}.`);
  if (exchanges.includes(hostName)) return;
  const pointHere = `Point its MX record at ${hostName}. To prepare a move, ${addProof} instead.`;
  const ownName = `mail.${domain}`;
  const ofOwnName = acceptsMail && exchanges.includes(ownName) ? await records.listAddresses(ownName) : [];
  if (records.failure !== null) throw refuse(`its DNS lookup failed (${records.failure})`, pointHere);
  if (!published.some((one) => addresses.includes(one)))
    throw refuse('its DNS records do not lead here yet', pointHere);
  const here = service === undefined ? addresses : [...addresses, await readPublicMailAddress(tx, service)];
  const isElsewhere = ofOwnName.length > 0 && !ofOwnName.some((one) => here.includes(one));
  const foreign = exchanges.find((exchange) => exchange !== domain && (exchange !== ownName || isElsewhere));
  if (acceptsMail && foreign !== undefined) throw refuse(`its mail goes to ${foreign || 'no server'}`, pointHere);
}

/** A site keeps its mail domain for a domain that it has lost, and adding that domain again would serve it again. */
export async function assertMayReviveMailDomains(
  tx: EntityManager,
  site: SiteEntity,
  added: readonly string[],
): Promise<void> {
  if (added.length === 0) return;
  for (const { name, spec } of (await readMailObjects(tx, 'mail-domain', [site.id]))(site.id))
    if (added.includes(name)) await assertDomainIsProven(tx, { domain: name, acceptsMail: spec.acceptsMail }, site);
}

/** Whether a deleted site of somebody else had the domain, or one that has given it up still has its mail domain. */
async function belongedToAnother(tx: EntityManager, domain: string, accountId: string | null): Promise<boolean> {
  const sql = `SELECT FROM site WHERE account_id IS DISTINCT FROM $2 AND ($1 = ANY (domains)
    OR id IN (SELECT site_id FROM site_object WHERE kind = 'mail-domain' AND name = $1))`;
  return (await rowsOf(tx, sql, [domain, accountId])).length > 0;
}
