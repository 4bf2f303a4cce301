import { domainToUnicode } from 'node:url';
import { ApiProblem, type NamedObject, type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { KindRequests } from '../../kinds/kind-requests.js';
import { megabytesText, sizeText } from '../../output/sizes.js';
import { listAvailability, renderRows, type Row } from '../../output/summary.js';
import type { Session } from '../../session.js';

type Site = Schemas['SiteView'];

/** Prints a summary of a site with its databases, logins, mail and backups, or the site itself in other formats. */
export async function showSite(session: Session, site: Site): Promise<void> {
  if (!session.printer.isBrief) {
    session.printer.object(site);
    return;
  }
  const { name, spec, status } = site;
  const { pageCache, backup } = status;
  // During a rolling upgrade, the active manager can still have release 0.4, which does not send this field.
  const { unprovenDomains = [] } = status as Partial<Site['status']>;
  const rows: Row[] = [
    ['Site', name],
    ['Domains', spec.domains.map((domain) => domainToUnicode(domain) || domain)],
    ['Unproven', unprovenDomains.map((domain) => domainToUnicode(domain) || domain)],
    ['Description', spec.description],
    ['Account', spec.account],
    ...listStates(site),
    ['Address', site.status.publicAddresses],
    ['HTTPS', describeHttps(site)],
    ['Disk', describeUsage(status.usedBytes, spec.quotaBytes)],
    ['Store', status.move === null ? spec.store : `${spec.store}, moving to ${status.move.store}`],
    ['Document root', spec.documentRoot === '' ? 'html' : `html/${spec.documentRoot}`],
    ['PHP', spec.php ? describePhp(site) : 'off'],
    ['Page cache', [pageCache.state, ...(pageCache.hitPercent === null ? [] : [`${pageCache.hitPercent} % hits`])]],
    ...(await listBelongings(session, name)),
    ['File backup', describeBackup(backup.files)],
    ['Database backup', backup.databases && describeBackup(backup.databases)],
    ['Served by', status.nodes.filter(({ state }) => state === 'serving').map((node) => node.name)],
    ...listWarnings(site).map((text): Row => ['Warning', text]),
  ];
  session.printer.summary(site, renderRows(rows));
}

function listStates({ spec, status }: Site): Row[] {
  if (spec.state !== 'active') return [['State', spec.state]];
  return [
    ...listAvailability(status.availability),
    ['Detail', status.state === 'up' || status.reason === status.availability.reason ? null : status.reason],
  ];
}

async function listBelongings(session: Session, site: string): Promise<Row[]> {
  const listRows = async <Item extends NamedObject>(
    label: string,
    requests: KindRequests<Item>,
    describe: (item: Item) => string,
  ): Promise<Row[]> => {
    try {
      const { items } = await requests.list({});
      return items.length === 0 ? [[label, 'none']] : items.map((item, at) => [at === 0 ? label : '', describe(item)]);
    } catch (error) {
      // A token that may read sites may lack the scope of this kind.
      if (error instanceof ApiProblem) return [[label, `unknown: ${error.message}`]];
      throw error;
    }
  };
  const rows = await Promise.all([
    listRows(
      'Databases',
      new KindRequests<Schemas['DatabaseView']>(session, kindOf('database'), site),
      ({ name, spec, status }) =>
        `${name}: ${status.state}, ${describeUsage(status.sizeBytes, spec.quotaMegabytes * 2 ** 20)}`,
    ),
    listRows(
      'SFTP',
      new KindRequests<Schemas['UploadAccountView']>(session, kindOf('upload-account'), site),
      ({ status }) => `${status.login} at ${status.address}, port ${status.port}`,
    ),
    listRows(
      'Mail',
      new KindRequests<Schemas['MailDomainView']>(session, kindOf('mail-domain'), site),
      ({ name, status }) => `${name}: ${status.state}`,
    ),
    listRows(
      'DNS',
      new KindRequests<Schemas['DnsZoneView']>(session, kindOf('dns-zone'), site),
      ({ name, status }) => `${name}: ${status.state}`,
    ),
  ]);
  return rows.flat();
}

function describeUsage(usedBytes: number | null, quotaBytes: number): string {
  const quota = quotaBytes === 0 ? 'no quota' : `quota ${sizeText(quotaBytes)}`;
  return usedBytes === null ? quota : `${sizeText(usedBytes)} used, ${quota}`;
}

function describeHttps({ status: { certificate, automaticHttps } }: Site): string {
  const { state, reason } = automaticHttps;
  if (certificate === null) return `${state}: ${reason}`;
  const validity = `certificate of ${certificate.issuer}, valid until ${certificate.expiresAt}`;
  return state === 'off' || state === 'secured' ? validity : `${validity}. ${reason}`;
}

function describePhp({ spec, status }: Site): string[] {
  const { version, memoryLimitMegabytes: memory = null, uploadLimitMegabytes: upload = null } = spec.phpSettings;
  return [
    version ?? (status.php.versions.join(' and ') || 'on'),
    ...(memory === null ? [] : [`memory_limit ${megabytesText(memory)}`]),
    ...(upload === null ? [] : [`uploads up to ${megabytesText(upload)}`]),
    ...(spec.usesApache ? ['with Apache'] : []),
  ];
}

function describeBackup({
  backedUpAt,
  verifiedAt,
  hasFailedVerification,
}: Site['status']['backup']['files']): string[] {
  return [
    backedUpAt ?? 'none',
    ...(verifiedAt === null ? [] : [`verified at ${verifiedAt}`]),
    ...(hasFailedVerification ? ['the last verification failed'] : []),
  ];
}

function listWarnings({ status: { nodes, php, forecast, pageCache } }: Site): string[] {
  return [
    ...nodes
      .filter(({ state }) => state !== 'serving' && state !== 'suspended')
      .map(({ name, reason }) => (reason.startsWith(name) ? reason : `${name}: ${reason}`)),
    ...php.limitHits.map(({ node, limit, at }) => `${node}: the limit ${limit} was reached at ${at}`),
    ...php.unenforcedOn.map(({ node, reason }) => `${node} does not enforce the limits: ${reason}`),
    ...php.unsandboxedOn.map(({ node, reason }) => `${node} has no sandbox: ${reason}`),
    ...(pageCache.state === 'unused' ? [pageCache.reason] : []),
    ...(forecast === null ? [] : [forecast.text]),
  ];
}
