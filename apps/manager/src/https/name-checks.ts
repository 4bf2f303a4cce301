import { Resolver } from 'node:dns/promises';
import { Injectable } from '@nestjs/common';
import { checkName, checkWildcard, fetchChallenge, isWildcard, type NameCheck } from '#libs/acme';
import { canonicalAddress } from '#libs/domain';
import type { Machine } from '../fleet/machines/machine.js';
import { MachineRepository } from '../fleet/machines/machine.repository.js';
import { isFresh } from '../fleet/observations/freshness.js';
import { ObservationStore } from '../fleet/observations/observation-store.js';
import { ObservationsService } from '../fleet/observations/observations.js';
import { readAddresses, readServiceAddresses } from '../load-balancing/addresses/read-addresses.js';
import { Clock } from '../platform/config/clock.js';
import { Transactor } from '../platform/database/transactor.js';
import { DnsChallenges } from '../dns/dns-challenges.js';
import { servicesAt } from '../sites/core/site-services.js';
import { NODE_NOUNS, type Purpose, readAnsweringNodes } from './answering-nodes.js';
import { type AuthoritySpec, splitList } from './authority.js';
import { findMisdirection } from './mail-name-check.js';
import { readAddressBook } from '../load-balancing/addresses/address-book.js';
import { readMailService, readPublicMailAddress } from '../mail/model/mail-service.entity.js';
import { isInAnyNetwork } from '../sites/model/proxy-networks.js';
import { readProxyNetworks } from '../sites/model/trusted-proxy.js';
import { balances } from '../fleet/machine-documents/virtual-service-key.js';

const DNS = { timeout: 3000, tries: 2 };
const NAMES_AT_ONCE = 10;

/** Names that one certificate should cover. */
export interface WantedNames {
  readonly names: readonly string[];
  /** The address that their DNS records should have. Empty if the cluster has none yet. */
  readonly address: string;
  readonly purpose: Purpose;
  readonly thumbprint: string;
  readonly signal: AbortSignal;
}

/** Finds out whether a CA would be able to validate names, without asking the CA. */
@Injectable()
export class NameChecks {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly statuses: ObservationsService,
    private readonly dnsChallenges: DnsChallenges,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** Checks the DNS records of each name, and what answers at their addresses. */
  async checkNames(wanted: WantedNames, authority: AuthoritySpec): Promise<Map<string, NameCheck>> {
    const { names, thumbprint, signal } = wanted;
    const resolver = new Resolver(DNS);
    if (authority.nameServers !== '') resolver.setServers(splitList(authority.nameServers));
    const ownAddresses = await this.listOwnAddresses(wanted, authority);
    const proxyNetworks = await readProxyNetworks(this.transactor.reader);
    const isProxy = (address: string): boolean => isInAnyNetwork(address, proxyNetworks);
    const context = { resolver, ownAddresses, isProxy, thumbprint, port: authority.validationPort, signal };
    const mail = wanted.purpose === 'mail' ? (await readMailService(this.transactor.reader))?.spec : undefined;
    const ofMail = mail && [
      await readPublicMailAddress(this.transactor.reader, mail),
      mail.address,
      ...splitList(authority.publicAddresses),
    ];
    const check = async (name: string): Promise<NameCheck> => {
      const misdirection = ofMail && name !== mail.hostName ? await findMisdirection(name, resolver, ofMail) : null;
      if (misdirection !== null) return misdirection;
      if (!isWildcard(name)) return checkName(name, context);
      const zone = await this.dnsChallenges.findZoneOf(name);
      return 'obstacle' in zone
        ? { isReady: false, reason: zone.obstacle, isTransient: false }
        : checkWildcard(name, zone, context);
    };
    const checks = new Map<string, NameCheck>();
    for (let first = 0; first < names.length; first += NAMES_AT_ONCE) {
      signal.throwIfAborted();
      const batch = names.slice(first, first + NAMES_AT_ONCE);
      const results = await Promise.all(batch.map(async (name) => [name, await check(name)] as const));
      for (const [name, result] of results) checks.set(name, result);
    }
    return checks;
  }

  /**
   * The CA's requests can reach any of the nodes, so all of them must have the names. Returns what is in the way, or
   * null. A node that does not answer at all gets no visitors, so it does not count.
   */
  async findUnreadyNode(
    { names, purpose, thumbprint, signal }: WantedNames,
    authority: AuthoritySpec,
  ): Promise<string | null> {
    const now = this.clock.now();
    const virtualIps = new Set((await readAddresses(this.transactor.reader, 'virtual-ip')).map((one) => one.address));
    const members = (await this.listNodes(purpose)).filter(({ isInMaintenance }) => !isInMaintenance);
    const reporting = members.filter(({ id }) => isFresh(this.observations.getLatest(id), now));
    // If no node reports, the fault is probably in the queue, and the nodes still serve their sites.
    const servers = reporting.length > 0 ? reporting : members;
    const context = { thumbprint, port: authority.validationPort, signal };
    const answers = await Promise.all(
      servers.map(async ({ name: node, addresses }) => {
        const own = addresses.map(({ address }) => address).filter((address) => !virtualIps.has(address));
        return { node, isReady: await answersAll(own, names, context) };
      }),
    );
    const unready = answers.find(({ isReady }) => isReady === false);
    if (unready !== undefined)
      return `${unready.node} does not answer the CA's challenge yet. It needs the current configuration.`;
    return answers.some(({ isReady }) => isReady)
      ? null
      : `No ${NODE_NOUNS[purpose]} answers the manager on port ${context.port}.`;
  }

  /**
   * The manager often cannot reach a virtual IP itself, so silence there is no reason to wait. It is one if the
   * directors also report that they do not balance the port, as in the first seconds after the first site was created.
   */
  async findUnreadyService(wanted: WantedNames, { validationPort: port }: AuthoritySpec): Promise<string | null> {
    const { names, address, purpose, thumbprint, signal } = wanted;
    if (purpose === 'mail')
      return (await this.isMailServed()) ? null : 'No node has the address of the mail service yet.';
    if (!(await this.machines.list()).some(({ roles }) => roles.includes('director'))) return null;
    const service = (await servicesAt(this.transactor.reader, [address])).find((one) => balances(one, port));
    if (service === undefined) return null;
    const { state, reason } = await this.statuses.virtualService(service.id);
    if (state === 'up' || state === 'degraded') return null;
    const answer = await fetchChallenge(names[0] ?? '', address, { thumbprint, port, signal });
    return answer === null ? `The virtual service ${service.name} does not answer yet. ${reason}` : null;
  }

  /** Lists the addresses that lead to the cluster. The first is the one to recommend for a missing DNS record. */
  private async listOwnAddresses({ address, purpose }: WantedNames, authority: AuthoritySpec): Promise<string[]> {
    const { reader } = this.transactor;
    const book = await readAddressBook(reader);
    const mail = purpose === 'mail' ? await readMailService(reader) : undefined;
    const publicAddress = mail === undefined ? book.toPublic(address) : await readPublicMailAddress(reader, mail.spec);
    // The panel and a single gateway can also be reached at their nodes' own addresses.
    const nodes = purpose === 'site' ? [] : await this.listNodes(purpose);
    return [
      ...(publicAddress === address ? [] : [publicAddress]),
      ...splitList(authority.publicAddresses),
      address,
      ...(await readServiceAddresses(reader)).flatMap((one) => [one, book.toPublic(one)]),
      ...nodes.flatMap(({ addresses }) => addresses.map((one) => one.address)),
    ]
      .filter((one) => one !== '')
      .map(canonicalAddress);
  }

  private async isMailServed(): Promise<boolean> {
    const nodes = await this.listNodes('mail');
    return nodes.some(({ id }) => this.observations.getLatest(id)?.report.mailServer?.state === 'serving');
  }

  private async listNodes(purpose: Purpose): Promise<Machine[]> {
    const answers = await readAnsweringNodes(this.transactor.reader);
    return (await this.machines.list()).filter((node) => node.state === 'member' && answers(purpose, node));
  }
}

/** Asks one node for each name. Returns null if none of its addresses answers. */
async function answersAll(
  addresses: readonly string[],
  [first = '', ...others]: readonly string[],
  context: Parameters<typeof fetchChallenge>[2],
): Promise<boolean | null> {
  for (const address of addresses) {
    const answer = await fetchChallenge(first, address, context);
    if (answer === null) continue;
    if (!answer.isCorrect) return false;
    for (const name of others) if ((await fetchChallenge(name, address, context))?.isCorrect === false) return false;
    return true;
  }
  return null;
}
