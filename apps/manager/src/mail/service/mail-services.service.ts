import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { MAIL_QUEUE_OWNER } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { domainOf, listHostRecords } from '#libs/mail';
import { createSelfSigned } from '#libs/pki';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { httpsStatusOf } from '../../https/model/https-status.js';
import { readCertificateRecords, readThumbprint } from '../../https/model/read-certificates.js';
import { MailServiceEntity, type MailServiceSpec, readPublicMailAddress } from '../model/mail-service.entity.js';
import { provideHostKey, readHostKeys } from '../model/dkim-keys.js';
import { readMailRelay } from '../model/mail-relay.entity.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { freeUids } from '../../sites/core/site-rows.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { Voters } from '../../redundancy/arbiter/voters.js';
import { prefixLengthFor } from '../../redundancy/groups/networks.js';
import { describeAddressFault, listAddressOwners } from '../../redundancy/groups/role-addresses.js';
import { RoleSources } from '../../redundancy/sources/role-sources.js';
import { MailConditions } from '../status/mail-conditions.js';
import { listMailNodes } from '../model/mail-nodes.js';
import { mailServiceApi, type MailServiceStatusView } from './mail-service.dto.js';
import { assertNodeAddressIsDefault } from '../../load-balancing/addresses/node-addresses.js';
import { assertServesMail, chooseNodeAddress, findFormerAddress } from './node-address.js';

const CERTIFICATE_DAYS = 3650;

const refuse = (field: keyof MailServiceSpec, message: string): DomainError =>
  invalidInput([{ pointer: `/spec/${field}`, message }]);

/** Manages the settings that all mail domains share. A cluster has at most one mail service. */
@Injectable()
export class MailServices extends KindObjects<MailServiceEntity, Partial<MailServiceSpec>> {
  constructor(
    services: KindServices,
    private readonly cluster: ClusterViewReader,
    private readonly manager: ManagerAddresses,
    private readonly roles: RoleSources,
    private readonly voters: Voters,
    private readonly conditions: MailConditions,
  ) {
    super(services, mailServiceApi, { entity: MailServiceEntity, lock: 'hosting' });
  }

  override async views(rows: readonly MailServiceEntity[]): Promise<object[]> {
    const views = await super.views(rows);
    const statuses = await Promise.all(rows.map((row) => this.readStatus(row)));
    return views.map((view, index) => ({ ...view, status: statuses[index] }));
  }

  override async hint({ spec }: MailServiceEntity): Promise<string> {
    const address = await readPublicMailAddress(this.services.transactor.reader, spec);
    const contact = spec.contact ? '' : ' Set a contact, or mail for postmaster is refused.';
    return `${spec.hostName} must resolve to ${address}, and needs the other records that the mail service lists. Ask your network provider for the reverse DNS entry, too.${contact}`;
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<MailServiceSpec>,
    present: MailServiceEntity | null,
    row: MailServiceEntity,
  ): Promise<MailServiceSpec> {
    await this.assertIsOnlyOne(tx, present);
    const fields = await super.completeSpec(tx, written, present, row);
    const { hostName, store } = fields;
    if (fields.address === '') await assertNodeAddressIsDefault(tx, '/spec/address', 'Give an unused IPv4 address.');
    const address = fields.address || chooseNodeAddress(await this.cluster.context(tx));
    if (domainOf(fields.contact ?? '') === hostName)
      throw refuse('contact', 'cannot be at the host name, which has no mailboxes');
    await provideHostKey(tx, this.services);
    const former = present?.spec;
    if (present === null) await assertRelayKeepsSenders(tx);
    else if (store !== former?.store) await this.assertQueueIsEmpty(present);
    return {
      ...fields,
      address,
      prefixLength: address === former?.address ? former.prefixLength : await this.checkAddress(tx, address),
      formerAddress: findFormerAddress(former, address),
      certificate: hostName === former?.hostName ? former.certificate : await this.certify(tx, hostName),
      queueUid: former?.queueUid ?? (await reserveQueueUid(tx, row.id, store)),
      sitesPassword: former?.sitesPassword ?? (await this.services.encryptSecret(randomBytes(24).toString('hex'))),
    };
  }

  protected override async assertUnused(tx: EntityManager, service: MailServiceEntity): Promise<void> {
    const { id } = service;
    await this.assertQueueIsEmpty(service);
    const count = await tx.countBy(SiteObjectEntity, { kind: 'mail-domain' });
    if (count === 0 || (await this.readWhere(tx, 't.id <> $1', [id])).length > 0) return;
    throw new DomainError('conflict', `The mail service still has mail domains: ${count}.`, {
      hint: 'Delete the mail domains first, and purge the deleted sites that have some.',
    });
  }

  private async readStatus(service: MailServiceEntity): Promise<MailServiceStatusView> {
    const { transactor, clock } = this.services;
    const { state, reason, availability, nodes, holder, queuedCount } = await this.conditions.judge(service);
    const record = (await readCertificateRecords(transactor.reader, ['mail'])).get('mail');
    const hasAuthority = (await readThumbprint(transactor.reader)) !== null;
    const publicAddress = await readPublicMailAddress(transactor.reader, service.spec);
    return {
      state,
      reason,
      availability,
      nodes: nodes.map(({ name }) => name),
      holder: holder?.name ?? null,
      queuedCount,
      publicAddress,
      records: listHostRecords(service.spec.hostName, publicAddress, await readHostKeys(transactor.reader)),
      certificate: httpsStatusOf([service.spec.hostName], record, hasAuthority, clock.now()),
    };
  }

  /** Returns the prefix length of the address's network, or null for a node address. */
  private async checkAddress(tx: EntityManager, address: string): Promise<number | null> {
    const context = await this.cluster.context(tx);
    const own = context.nodeAddresses?.find((one) => one.address === address);
    if (own !== undefined) {
      assertServesMail(own, context);
      return null;
    }
    const nodes = listMailNodes(context.machines);
    const owners = listAddressOwners(await this.roles.read(tx, context), context, this.manager.list());
    const fault = describeAddressFault(address, nodes, owners);
    if (fault !== null) throw refuse('address', fault);
    const prefixLength = prefixLengthFor(address, nodes[0]);
    if (prefixLength === undefined)
      throw new DomainError('conflict', 'No node that has finished joining has the roles mail and app-server.', {
        hint: 'Give these roles to the nodes that should run the service.',
      });
    const canRunAlone = nodes.length === 1 && nodes[0]?.sections?.includes('singleMail') === true;
    if (!canRunAlone) await this.voters.assertPossible(tx);
    return prefixLength;
  }

  private async certify(tx: EntityManager, hostName: string): Promise<MailServiceSpec['certificate']> {
    const sql = `SELECT FROM site_domain WHERE $1 IN (domain, 'www.' || domain)`;
    if ((await rowsOf(tx, sql, [hostName])).length > 0) throw refuse('hostName', 'is a domain of a site');
    const signing = {
      commonName: hostName.slice(0, 64),
      dnsNames: [hostName],
      now: this.services.clock.now(),
      days: CERTIFICATE_DAYS,
    };
    const { certificatePem, keyPem } = await createSelfSigned(signing);
    return { certificatePem, keyPem: await this.services.encryptSecret(keyPem) };
  }

  /** Passes if no node runs the service, because the admin must be able to move the queue off a store that is lost. */
  private async assertQueueIsEmpty(service: MailServiceEntity): Promise<void> {
    const { holder, queuedCount } = await this.conditions.judge(service);
    if (holder === null || queuedCount === 0) return;
    if (queuedCount === null)
      throw new DomainError('conflict', 'The mail queue has not been counted yet.', { hint: 'Try again in a minute.' });
    throw new DomainError('conflict', `Messages are still in the mail queue: ${queuedCount}.`, {
      hint: 'Wait until they are delivered, or discard them. They are counted once a minute.',
    });
  }
}

async function assertRelayKeepsSenders(tx: EntityManager): Promise<void> {
  const relay = await readMailRelay(tx);
  if (relay === undefined || relay.spec.sender === '') return;
  throw new DomainError('conflict', `The mail relay ${relay.name} has a fixed envelope sender.`, {
    hint: "Remove it first. The mail service would send through that relay, and must keep each message's sender.",
  });
}

/** The id stays reserved for good, because the directory of the queue stays on its store. */
async function reserveQueueUid(tx: EntityManager, serviceId: string, storeId: string): Promise<number> {
  const [free] = await freeUids(tx, 1);
  const [reserved] = await rowsOf<{ uid: number }>(
    tx,
    `WITH kept AS (
       INSERT INTO site_identity AS i (name, uid, site_id, store_id) VALUES ($1, $2, $3, $4)
       ON CONFLICT (name) DO UPDATE SET site_id = $3
       WHERE i.purged_at IS NULL AND NOT EXISTS (SELECT FROM site WHERE site.name = i.name) RETURNING uid)
     SELECT uid FROM kept`,
    [MAIL_QUEUE_OWNER, free, serviceId, storeId],
  );
  if (reserved !== undefined) return reserved.uid;
  throw new DomainError('conflict', `A site has had the name ${MAIL_QUEUE_OWNER}, which the mail service needs.`);
}
