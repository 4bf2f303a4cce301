import { Injectable } from '@nestjs/common';
import { type EntityManager, In } from 'typeorm';
import { DEFAULT_SITE_LIMITS } from '#libs/contracts';
import { isInZone, toRelative } from '#libs/dns';
import { domainOf, listMailRecords, mayForward, planHeldRoutes } from '#libs/mail';
import type { ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import { type PlacedZone, readZonesOfSites } from '../../dns/dns-zone.js';
import {
  findMailObstacle,
  type Mailbox,
  type MailDomain,
  type MailForwarder,
  readAcceptingDomains,
  readMailObjects,
} from '../model/site-mail.js';
import { readMovedDomains } from '../model/moved-domains.js';
import type { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Clock } from '../../platform/config/clock.js';
import { readClientNameStatuses } from './client-name-statuses.js';
import { findAddressFault } from './mailbox-conditions.js';
import type { MailAddressStatusView, MailDomainStatusView } from './mail-objects.dto.js';
import { type MailCondition, MailConditions, noMailService } from '../status/mail-conditions.js';
import { wordCondition } from '../../platform/actor/audience.js';

const HAS_MOVED = 'Its MX records lead to another provider, so mail from this cluster goes there too.';

const down = (reason: string): ServerCondition => ({ state: 'down', reason });
const degraded = (reason: string): ServerCondition => ({ state: 'degraded', reason });
const siteIdsOf = (rows: readonly SiteObjectEntity[]): string[] => [...new Set(rows.map(({ siteId }) => siteId))];

/** Reads whether the domains, mailboxes and forwarders of sites get their mail. */
@Injectable()
export class MailStatuses {
  constructor(
    private readonly transactor: Transactor,
    private readonly conditions: MailConditions,
    private readonly clock: Clock,
  ) {}

  async readOfDomains(rows: readonly MailDomain[]): Promise<(row: MailDomain) => MailDomainStatusView> {
    const { reader } = this.transactor;
    const service = await this.conditions.read();
    const hostName = service?.service.spec.hostName ?? '';
    const sites = await readSites(reader, rows);
    const judge = createJudge(sites, service);
    const zones = await readZonesOfSites(reader, siteIdsOf(rows));
    const clientNameOf = await readClientNameStatuses(reader, rows, service?.service.spec, this.clock.now());
    const moved = await readMovedDomains(reader);
    return (row) => {
      const judged = judge(row);
      const isSuspended = judged.state === 'up' && sites.get(row.siteId)?.state === 'suspended';
      const condition = isSuspended
        ? degraded('The site is suspended, so it sends no mail, and nobody can log in.')
        : judged;
      const move = moved.has(row.name) ? HAS_MOVED : null;
      const detour =
        condition.state === 'up' && row.spec.acceptsMail ? (describeOwnExchanger(row, zones, hostName) ?? move) : null;
      const { records: ofClients, clientCertificate } = clientNameOf(row);
      const records = [...listMailRecords(row.name, row.spec, hostName), ...ofClients];
      return {
        ...(detour === null ? condition : degraded(detour)),
        hostName,
        records,
        clientCertificate,
      };
    };
  }

  async readOfAddresses(rows: readonly SiteObjectEntity[]): Promise<(row: SiteObjectEntity) => MailAddressStatusView> {
    const { reader } = this.transactor;
    const service = await this.conditions.read();
    const sites = await readSites(reader, rows);
    const judge = createJudge(sites, service);
    const routing = await readRouting(reader, sites);
    return (row) => {
      const condition = judge(row);
      const ofSite = routing.get(row.siteId);
      if (condition.state !== 'up' || ofSite === undefined) return condition;
      if (!ofSite.accepted.has(domainOf(row.name)))
        return down(`The cluster does not accept mail for ${domainOf(row.name)}.`);
      const forwarding = row.kind === 'mail-forwarder' ? judgeForwarder(row as MailForwarder, ofSite) : null;
      const fault = forwarding ?? (service?.holder && findAddressFault(row, service.holder));
      if (fault) return fault;
      const isLocked = row.kind === 'mailbox' && (row as Mailbox).spec.isSuspended;
      const suspended = row.kind === 'mailbox' && ofSite.isSuspended ? 'site' : isLocked ? 'mailbox' : null;
      return suspended === null
        ? condition
        : degraded(`The ${suspended} is suspended. Mail arrives, but nobody can log in.`);
    };
  }
}

type Sites = ReadonlyMap<string, SiteEntity>;

interface Routing extends ReturnType<typeof planHeldRoutes> {
  readonly accepted: ReadonlySet<string>;
  readonly isSuspended: boolean;
  /** Why the site's forwarders send nothing to other servers, or null. */
  readonly stop: string | null;
  /** The domains of all sites whose mail stays in the cluster. */
  readonly local: ReadonlySet<string>;
}

const readSites = async (tx: EntityManager, rows: readonly SiteObjectEntity[]): Promise<Sites> =>
  new Map((await tx.findBy(SiteEntity, { id: In(siteIdsOf(rows)) })).map((site) => [site.id, site]));

/** Returns a function that judges an object by its site and by the service. A missing standby is not its concern. */
const createJudge =
  (sites: Sites, service: MailCondition | null) =>
  ({ siteId, name }: SiteObjectEntity): ServerCondition => {
    const obstacle = findMailObstacle(domainOf(name), sites.get(siteId) ?? { state: 'archived', domains: [] });
    if (obstacle !== null || service === null) return down(obstacle ?? noMailService().message);
    return service.holder === null
      ? wordCondition({ state: service.state, reason: service.reason }, 'mail service')
      : { state: 'up', reason: '' };
  };

function judgeForwarder({ name, spec }: MailForwarder, routing: Routing): ServerCondition | null {
  const { routes, heldAddresses, stop, local } = routing;
  const leaves = spec.destinations.some((destination) => !local.has(domainOf(destination)));
  if (stop !== null && heldAddresses.includes(name)) return down(`${stop}, so senders are asked to try again later.`);
  if (!routes.has(name)) return down('None of its destinations exists.');
  return stop !== null && leaves ? degraded(`${stop}. Only its destinations in the cluster get the mail.`) : null;
}

async function readRouting(tx: EntityManager, sites: Sites): Promise<Map<string, Routing>> {
  const siteIds = [...sites.keys()];
  const domainsOf = await readMailObjects(tx, 'mail-domain', siteIds);
  const mailboxesOf = await readMailObjects(tx, 'mailbox', siteIds);
  const forwardersOf = await readMailObjects(tx, 'mail-forwarder', siteIds);
  const stops = new Map([...sites.values()].map((site) => [site.id, describeStop(site)]));
  const local = new Set([...stops.values()].some((stop) => stop !== null) ? await readAcceptingDomains(tx) : []);
  return new Map(
    [...sites.values()].map(({ id, state }) => {
      const accepted = new Set(domainsOf(id).flatMap(({ name, spec }) => (spec.acceptsMail ? name : [])));
      const forwarders = forwardersOf(id).map(({ name, spec }) => ({
        address: name,
        destinations: [...spec.destinations],
      }));
      const stop = stops.get(id) ?? null;
      // The addresses of other sites are taken to exist.
      const ofOthers = forwarders
        .flatMap(({ destinations }) => destinations)
        .filter((to) => local.has(domainOf(to)) && !accepted.has(domainOf(to)));
      const mailboxes = [...mailboxesOf(id).map(({ name }) => name), ...ofOthers];
      const planned = planHeldRoutes(
        new Set([...accepted, ...ofOthers.map(domainOf)]),
        stop === null ? new Set() : accepted,
        mailboxes,
        forwarders,
      );
      return [id, { ...planned, accepted, isSuspended: state === 'suspended', stop, local }];
    }),
  );
}

function describeStop({ state, limits }: SiteEntity): string | null {
  const isSuspended = state === 'suspended';
  if (mayForward({ isSuspended, recipientsPerHour: limits.mailsPerHour ?? DEFAULT_SITE_LIMITS.mailsPerHour }))
    return null;
  return isSuspended ? 'The site is suspended' : 'The site may send no mail';
}

/** An imported zone keeps its MX records, which then hide the one that leads here. */
function describeOwnExchanger(
  { siteId, name }: MailDomain,
  zones: readonly PlacedZone[],
  hostName: string,
): string | null {
  const zone = zones.find((one) => one.siteId === siteId && isInZone(name, one.spec.domain))?.spec;
  const own =
    zone?.records.filter((record) => record.type === 'MX' && record.name === toRelative(name, zone.domain)) ?? [];
  if (own.length === 0 || own.some(({ value }) => value.endsWith(` ${hostName}.`))) return null;
  return `The zone's own MX record leads elsewhere. Delete it when mail for ${name} should come here.`;
}
