import { X509Certificate } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { SFTP_PORT, uploadLoginOf, type UploadProtocol } from '#libs/contracts';
import { keyFingerprintOf } from '#libs/uploads';
import { ASK_PROVIDER } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import type { OwningSite } from '../objects/owning-site.js';
import { servicesAt } from '../core/site-services.js';
import type { UploadAccountStatusView, UploadHostKeyView } from './upload-account.dto.js';
import type { UploadAccount } from './upload-account.js';
import { judgeUploadServers } from './upload-condition.js';
import { type Identity, UploadIdentity } from './upload-identity.js';
import { serves, UPLOAD_PORTS } from './upload-services.js';
import { readDirectAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { wordCondition, wordFor } from '../../platform/actor/audience.js';

export type StatusLookup = (account: UploadAccount, site: OwningSite) => UploadAccountStatusView;
type AccessLookup = (site: OwningSite, protocols: readonly UploadProtocol[]) => ServerCondition & { address: string };

/** Reads how clients connect with an account, and whether they can. */
@Injectable()
export class UploadStatuses {
  constructor(
    private readonly transactor: Transactor,
    private readonly identity: UploadIdentity,
    private readonly reports: Reports,
  ) {}

  /** Before the cluster's first account, no node has looked for ProFTPD, so the warning can only name the packages. */
  async warnOfMissingServers(): Promise<string | null> {
    const { state, reason } = judgeUploadServers(await this.reports.readAll(), ['sftp']);
    if (state === 'up') return null;
    return wordFor(
      `Logins work only if every app server runs ProFTPD, from the packages proftpd-core and proftpd-mod-crypto. ${reason}`,
      `Logins may not work at the moment. ${ASK_PROVIDER}`,
    );
  }

  async read(accounts: readonly UploadAccount[]): Promise<StatusLookup> {
    const readAccess = await this.readAccess(accounts.map(({ siteId }) => siteId));
    const identity = await this.identity.read(this.transactor.reader);
    const hostKeys = listHostKeys(identity);
    const certificateFingerprint = identity && new X509Certificate(identity.certificate.certificatePem).fingerprint256;
    return ({ name, spec }, site) => ({
      ...readAccess(site, spec.ftps ? ['sftp', 'ftps'] : ['sftp']),
      login: uploadLoginOf(site.name, name),
      port: SFTP_PORT,
      hasPassword: spec.password !== null,
      hostKeys,
      certificateFingerprint: spec.ftps ? certificateFingerprint : null,
    });
  }

  /** Returns a function that says at which address one of these sites is reached, and whether logins work there. */
  async readAccess(siteIds: readonly string[]): Promise<AccessLookup> {
    const { reader } = this.transactor;
    const sites = await rowsOf<{ id: string; address: string }>(
      reader,
      'SELECT id, virtual_ip AS address FROM site WHERE id = ANY ($1)',
      [siteIds],
    );
    const addresses = new Map(sites.map(({ id, address }) => [id, address]));
    const book = await readAddressBook(reader);
    const served = sites.flatMap(({ address }) => book.listPair(address));
    const services = (await servicesAt(reader, served)).filter(({ isEnabled }) => isEnabled);
    const nodes = await this.reports.readAll();
    const direct = await readDirectAddresses(reader, 'app-server');

    const judge = (site: OwningSite, address: string, protocols: readonly UploadProtocol[]): ServerCondition => {
      if (site.state !== 'active') return { state: 'down', reason: `The site ${site.name} is ${site.state}.` };
      const lacking = protocols.find((protocol) => !services.some((one) => serves(one, { address, protocol })));
      const owner = nodes.find(({ id }) => id === direct.get(address));
      if (lacking !== undefined && owner !== undefined) return judgeUploadServers([owner], protocols);
      return lacking === undefined
        ? judgeUploadServers(nodes, protocols)
        : { state: 'down', reason: `No enabled virtual service balances port ${UPLOAD_PORTS[lacking]} of ${address}.` };
    };
    return (site, protocols) => {
      const address = addresses.get(site.id) ?? '';
      const judgeAt = (one: string): ServerCondition => judge(site, one, protocols);
      const condition = judgeAt(address);
      const fault = book
        .listPair(address)
        .map(judgeAt)
        .find(({ state }) => state !== 'up');
      const overall: ServerCondition =
        condition.state === 'up' && fault !== undefined ? { ...fault, state: 'degraded' } : condition;
      return {
        ...(site.state === 'active' ? wordCondition(overall, 'login service') : overall),
        address: book.toPublic(address),
      };
    };
  }
}

export const listHostKeys = (identity: Identity | null): UploadHostKeyView[] =>
  (identity?.hostKeys ?? []).map(({ publicKey }) => ({ publicKey, fingerprint: keyFingerprintOf(publicKey) }));
