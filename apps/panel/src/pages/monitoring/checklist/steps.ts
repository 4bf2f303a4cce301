import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';

const t = texts.checklist;

export interface HostingFacts {
  readonly isSetUp: boolean;
  readonly nodes: readonly Schemas['NodeView'][];
  readonly stores: readonly Schemas['StoreView'][];
  readonly addresses: readonly Schemas['AddressView'][];
  readonly databaseServices: readonly Schemas['DatabaseServiceView'][];
  readonly authorities: readonly Schemas['CertificateAuthorityView'][];
  readonly sites: readonly Schemas['SiteView'][];
  readonly destination: Schemas['BackupDestinationView'];
  readonly dnsServices: readonly Schemas['DnsServiceView'][];
  readonly mailServices: readonly Schemas['MailServiceView'][];
}

interface Verdict {
  /** A step is done only when it works. Being configured is not enough. */
  readonly state: 'done' | 'waiting' | 'failed' | 'open';
  readonly reason?: string;
}

export interface Step extends Verdict {
  readonly id: keyof typeof t.steps;
  readonly isOptional?: true;
}

interface Status {
  readonly state: string;
  readonly reason: string;
}

const [DONE, OPEN] = [{ state: 'done' }, { state: 'open' }] as const;
const WORKING = ['up', 'degraded', 'ready', 'working'];
const FAILED = ['down', 'failed', 'failing'];

const judgeUnfinished = (status: Status | undefined): Verdict =>
  status === undefined ? OPEN : { state: FAILED.includes(status.state) ? 'failed' : 'waiting', reason: status.reason };

/** One object that works is enough. */
const judgeAny = (objects: readonly { readonly status: Status }[]): Verdict =>
  objects.some(({ status }) => WORKING.includes(status.state)) ? DONE : judgeUnfinished(objects[0]?.status);

const judgeAvailability = (objects: readonly { readonly status: { readonly availability: Status } }[]): Verdict =>
  judgeAny(objects.map(({ status }) => ({ status: status.availability })));

const withRole = ({ nodes }: HostingFacts, role: Schemas['MachineRole']): Schemas['NodeView'][] =>
  nodes.filter(({ spec }) => spec.roles.includes(role));

function judgeAddress(facts: HostingFacts): Verdict {
  const addresses = facts.addresses.filter(({ spec }) => spec.purpose === 'virtual-ip');
  if (addresses.length === 0) return OPEN;
  const isCarried = withRole(facts, 'director').length > 0 || addresses.some(({ spec }) => spec.nodeId !== null);
  return isCarried ? DONE : { state: 'waiting', reason: t.noDirector };
}

/** A node reports only the packages for the work that it has, so an empty list means nothing before the first site. */
function judgePackages(facts: HostingFacts): Verdict {
  const lacking = facts.nodes.find(({ status }) => status.missingPackages.length > 0);
  if (lacking !== undefined)
    return { ...OPEN, reason: texts.missingPackages.needs(lacking.name, lacking.status.missingPackages.join(', ')) };
  const appServers = withRole(facts, 'app-server');
  if (facts.sites.length === 0 || appServers.length === 0) return OPEN;
  const silent = appServers.find(({ status }) => !status.fresh || status.observedRevision < status.desiredRevision);
  return silent === undefined ? DONE : { state: 'waiting', reason: t.noReport(silent.name) };
}

const hasBackup = ({ status: { backup } }: Schemas['SiteView']): boolean =>
  backup.files.backedUpAt !== null && backup.databases?.backedUpAt !== null;

function judgeBackups({ destination: { isEnabled, coverage }, sites }: HostingFacts): Verdict {
  const ofSites = coverage.filter(({ kind }) => kind !== 'manager');
  // A node can have a destination of its own.
  if (!isEnabled && ofSites.every(({ place }) => place === null)) return OPEN;
  const gap = coverage.find(({ state }) => state === 'failed') ?? ofSites.find(({ state }) => state === 'off');
  if (gap !== undefined) return judgeUnfinished({ state: gap.state, reason: gap.detail });
  return sites.some(hasBackup) ? DONE : { state: 'waiting', reason: t.noBackup };
}

/** Lists the steps to a first site with HTTPS and backups, in their order. */
export function judgeSteps(facts: HostingFacts, nowMs: number): Step[] {
  const { sites, authorities, destination } = facts;
  const isSecured = sites.some(({ status }) => Date.parse(status.certificate?.expiresAt ?? '') > nowMs);
  const https = authorities.length === 0 ? OPEN : judgeUnfinished(sites[0]?.status.automaticHttps);
  const backups = judgeBackups(facts);
  const optionalIf = (isOptional: boolean) => (isOptional ? { isOptional } : {});
  return [
    { id: 'cluster', ...(facts.isSetUp ? DONE : OPEN) },
    { id: 'appServer', ...judgeAny(withRole(facts, 'app-server')) },
    { id: 'store', ...judgeAny(facts.stores) },
    { id: 'address', ...judgeAddress(facts) },
    { id: 'database', isOptional: true, ...judgeAny(facts.databaseServices) },
    // An uploaded certificate needs no CA.
    { id: 'authority', ...optionalIf(isSecured && authorities.length === 0), ...judgeAny(authorities) },
    { id: 'site', ...judgeAvailability(sites) },
    { id: 'packages', ...judgePackages(facts) },
    { id: 'https', ...(isSecured ? DONE : https) },
    { id: 'backups', ...backups },
    {
      id: 'kit',
      ...optionalIf(!destination.isEnabled && backups.state === 'done'),
      ...(destination.kitDownloadedAt === null ? OPEN : DONE),
    },
    { id: 'dns', isOptional: true, ...judgeAvailability(facts.dnsServices) },
    { id: 'mail', isOptional: true, ...judgeAny(facts.mailServices) },
  ];
}

/** Whether all steps have once been done. A certificate and a backup prove that, and an outage changes neither. */
export const wasFinished = ({ sites, destination }: HostingFacts): boolean =>
  sites.some(({ status }) => status.certificate !== null) &&
  sites.some(hasBackup) &&
  (destination.kitDownloadedAt !== null || !destination.isEnabled);

/** Counts the required steps, and finds the first of them that is not done. */
export function summarizeSteps(steps: readonly Step[]): { readonly progress: string; readonly next: Step | undefined } {
  const required = steps.filter(({ isOptional }) => isOptional !== true);
  const left = required.filter(({ state }) => state !== 'done');
  return { progress: t.progress(required.length - left.length, required.length), next: left[0] };
}
