import { type EntityManager, In, Not } from 'typeorm';
import { isWebTool } from '#libs/contracts';
import { servedNames } from '#libs/sites';
import { readDnsService } from '../dns/dns-service.entity.js';
import { findObstacle, readZonesOfSites } from '../dns/dns-zone.js';
import { readServiceDomains } from '../https/model/service-certificates.js';
import { readAddressBook } from '../load-balancing/addresses/address-book.js';
import { readPublicMailAddress } from '../mail/model/mail-service.entity.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import type { DnsFacts, PublishedMove } from './rules/dns-notes.js';
import type { Facts } from './rules/facts.js';
import { assignAddresses, type Layout } from './rules/layout.js';
import { choosePanelAddress, hasInternalManager, listAddressMoves } from './rules/public-addresses.js';

/** Reads the names whose addresses a run changes. */
export async function readDnsFacts(tx: EntityManager, facts: Facts, layout: Layout): Promise<DnsFacts> {
  const { first, siteAddresses, mailAddress } = layout;
  const moves = listAddressMoves(facts, layout);
  const book = await readAddressBook(tx);
  const publish = (from: readonly string[], to: readonly string[]): PublishedMove => ({
    from: [...new Set(from.map((one) => book.toPublic(one)))],
    to: [...new Set(to.map((one) => book.toPublic(one)))],
  });
  const old = moves.map(({ from }) => from);
  const next = siteAddresses.flatMap((one) => book.listPair(one));
  const sites = await tx.find(SiteEntity, {
    where: { virtualIp: In(old), state: Not('archived') },
    order: { name: 'ASC' },
  });
  const stored = await readZonesOfSites(
    tx,
    facts.sites.map(({ id }) => id),
  );
  const zones = stored.filter((zone) => findObstacle(zone, []) === null);
  const dnsMoves = moves.filter(({ from }) => facts.dnsAddresses.includes(from));
  const dns = (await readDnsService(tx))?.spec;
  const mail = facts.mail?.service.spec;
  const manager = assignAddresses(facts, first.id, layout.addresses).find(({ id, isNew }) => id === 'manager' && isNew);
  const panel = hasInternalManager(facts, layout) ? choosePanelAddress(facts, layout) : manager?.address;
  return {
    zones: zones.map(({ spec }) => spec),
    sites: sites.map(({ id, domains, virtualIp }) => ({
      names: servedNames(domains),
      zoneNames: zones.filter(({ siteId }) => siteId === id).map(({ spec }) => spec.domain),
      ...publish(book.listPair(virtualIp), next),
    })),
    nameServers:
      dns === undefined || dnsMoves.length === 0
        ? null
        : {
            names: dns.nameServers,
            ...publish(
              dnsMoves.map(({ from }) => from),
              dnsMoves.map(({ to }) => to),
            ),
          },
    mail:
      mail === undefined || mailAddress === null || mailAddress === mail.address
        ? null
        : { names: [mail.hostName], ...publish([await readPublicMailAddress(tx, mail)], [mailAddress]) },
    services: (await readServiceDomains(tx)).flatMap(({ service, domains: names }) => {
      if (service === 'sms' || isWebTool(service)) return { names, ...publish(old, siteAddresses) };
      if (service !== 'panel' || manager === undefined || typeof panel !== 'string' || facts.quorumIp === null)
        return [];
      return { names, ...publish(book.listPair(facts.quorumIp), [panel]) };
    }),
  };
}
