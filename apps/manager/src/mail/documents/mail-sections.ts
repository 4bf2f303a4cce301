import { Injectable } from '@nestjs/common';
import { isIPv4 } from 'node:net';
import type { EntityManager } from 'typeorm';
import {
  type DocumentSections,
  type MailSection,
  NO_LOGIN_HASH,
  type ServedMailbox,
  type ServedMailDomain,
  type ServedSite,
} from '#libs/contracts';
import { clientNameOf, domainOf } from '#libs/mail';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import type { DocumentSite } from '../../sites/documents/hosting-sections.js';
import { SiteSnapshots } from '../../sites/documents/site-snapshots.js';
import { readMailClientCertificates } from '../../https/model/mail-client-names.js';
import { readServiceCertificate } from '../../https/model/service-certificates.js';
import { findMailObstacle, type Mailbox, readMailObjects } from '../model/site-mail.js';
import { readMailRelay, toServedRelay } from '../model/mail-relay.entity.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { isQueueHeld, readRecoveries } from '../../node-recovery/model/recovery.js';
import { readHostKeys, toServedDkimKey } from '../model/dkim-keys.js';
import { readPublicMailAddress } from '../model/mail-service.entity.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { generationOf } from '../model/mailbox-generations.js';
import { listMailNodes } from '../model/mail-nodes.js';
import { readMovedDomains } from '../model/moved-domains.js';
import { lockLaterGenerations, toReadableSection } from '../model/outdated-agents.js';
import { readRotatedSitesPassword } from '../model/sites-login.js';
import { MailPlacements } from '../placement/mail-placements.js';

/** Builds the sections for the nodes that may run the service. Secrets stay encrypted until it is sent. */
@Injectable()
export class MailSections {
  /** A site is a new object after every change of the site or of its objects. */
  private readonly domainsBySite = new WeakMap<DocumentSite, readonly ServedMailDomain[]>();

  constructor(
    private readonly snapshots: SiteSnapshots,
    private readonly placements: MailPlacements,
    private readonly cipher: SecretCipher,
  ) {}

  async read(tx: EntityManager, context: SectionContext, isPublished: boolean): Promise<Map<string, DocumentSections>> {
    const { machines } = context;
    const { service, placement } = await this.placements.decide(tx, context, isPublished);
    const store = service && (await tx.findOneBy(StoreEntity, { id: service.spec.store }));
    if (service === undefined || !store) return new Map();
    const { hostName, address, formerAddress, prefixLength, queueUid, certificate, sitesPassword } = service.spec;
    const [relay, issued] = [await readMailRelay(tx), await readServiceCertificate(tx, 'mail')];
    const appServers = machines.filter(({ roles }) => roles.includes('app-server'));
    const [keys, { contact = '' }] = [await readHostKeys(tx), service.spec];
    const noLoginHash = SEALED + (await this.cipher.encryptRepeatably(NO_LOGIN_HASH));
    const rotatedSitesPassword = await readRotatedSitesPassword(tx, this.cipher, machines);
    const mail: MailSection = {
      id: service.id,
      hostName,
      address,
      publicAddress: await readPublicMailAddress(tx, service.spec),
      ...(contact !== '' && { contact }),
      ...(service.spec.usesRspamdServices === true && { usesRspamdServices: true }),
      ...(keys !== null && { dkimKeys: [keys.dkimKey, keys.nextDkimKey ?? []].flat().map(toServedDkimKey) }),
      store: { name: store.name, isOutside: store.kind === 'external' },
      queueUid,
      ...(isQueueHeld(await readRecoveries(tx)) && { isOnHold: true }),
      certificate: issued === null ? certificate : { certificatePem: issued.chain, keyPem: issued.key },
      sitesCertificate: certificate,
      sitesPassword,
      // On the holder, sites connect from the service's own address.
      appServerAddresses: [
        address,
        ...appServers.flatMap(({ addresses }) => addresses.map((one) => one.address)).filter(isIPv4),
      ],
      ...(rotatedSitesPassword !== undefined && { rotatedSitesPassword }),
      relay: relay === undefined ? null : toServedRelay(relay),
      domains: await this.readDomains(tx, noLoginHash),
    };
    const isFormer = (one: { readonly address: string }): boolean => one.address === formerAddress;
    const isFormerServed = context.nodeAddresses?.some(isFormer) === true;
    return new Map(
      listMailNodes(machines).map(({ id, addresses, messages }) => [
        id,
        {
          mail: toReadableSection(
            lockLaterGenerations(
              isFormerServed && addresses.some(isFormer) ? { ...mail, formerAddress } : mail,
              messages,
              noLoginHash,
            ),
            messages,
          ),
          ...(id === placement.singleId && { singleMail: { prefixLength } }),
        },
      ]),
    );
  }

  private async readDomains(tx: EntityManager, noLoginHash: string): Promise<ServedMailDomain[]> {
    const sites = await this.snapshots.read(tx);
    const changed = sites.filter((site) => !this.domainsBySite.has(site));
    const ids = changed.map(({ id }) => id);
    const domainsOf = await readMailObjects(tx, 'mail-domain', ids);
    const mailboxesOf = await readMailObjects(tx, 'mailbox', ids);
    const forwardersOf = await readMailObjects(tx, 'mail-forwarder', ids);
    for (const site of changed) {
      const served = domainsOf(site.id).filter(({ name }) => findMailObstacle(name, site) === null);
      const domains = served.map(({ id, name: domain, spec }): ServedMailDomain => {
        const isOwn = ({ name }: { readonly name: string }): boolean => domainOf(name) === domain;
        return {
          id,
          siteId: site.id,
          domain,
          acceptsMail: spec.acceptsMail,
          dkimKeyPem: spec.dkimKey.privateKeyPem,
          ...(spec.dkimKey.selector !== undefined && { dkimSelector: spec.dkimKey.selector }),
          ...(spec.nextDkimKey !== undefined && { nextDkimKey: toServedDkimKey(spec.nextDkimKey) }),
          ...(spec.blockedAddresses?.[0] !== undefined && { blockedAddresses: [...spec.blockedAddresses] }),
          mailboxes: mailboxesOf(site.id)
            .filter(isOwn)
            .map((one) => toServedMailbox(one, noLoginHash)),
          forwarders: forwardersOf(site.id)
            .filter(isOwn)
            .map((one) => ({ address: one.name, destinations: [...one.spec.destinations] })),
        };
      });
      this.domainsBySite.set(site, domains);
    }
    const certificates = await readMailClientCertificates(tx);
    const moved = await readMovedDomains(tx);
    return sites
      .flatMap((site) => this.domainsBySite.get(site) ?? [])
      .map((served) => (served.acceptsMail && moved.has(served.domain) ? { ...served, hasMoved: true } : served))
      .map((served) => {
        const certificate = certificates.get(clientNameOf(served.domain));
        return certificate === undefined ? served : { ...served, certificate };
      });
  }
}

const toServedMailbox = ({ name, spec }: Mailbox, noLoginHash: string): ServedMailbox => ({
  address: name,
  passwordHash: spec.isSuspended ? noLoginHash : spec.password,
  quotaMegabytes: spec.quotaMegabytes,
  recipientsPerHour: spec.recipientsPerHour,
  reply: spec.replyText.trim() === '' ? null : { subject: spec.replySubject, text: spec.replyText },
  ...(['slashes', 'cpanel'].includes(spec.layout) && { layout: spec.layout }),
  ...(generationOf({ spec }) > 1 && { generation: generationOf({ spec }) }),
});

/** Lists for each site the domains for which its web servers answer the questions of mail clients. */
export async function readSiteMailDomains(
  tx: EntityManager,
  sites: readonly SiteEntity[],
): Promise<Map<string, Pick<ServedSite, 'mailDomains'>>> {
  const domainsOf = await readMailObjects(
    tx,
    'mail-domain',
    sites.map(({ id }) => id),
  );
  return new Map(
    sites.flatMap((site) => {
      const accepted = domainsOf(site.id).filter(
        ({ name, spec }) => spec.acceptsMail && findMailObstacle(name, site) === null,
      );
      return accepted.length === 0 ? [] : [[site.id, { mailDomains: accepted.map(({ name }) => name) }] as const];
    }),
  );
}
