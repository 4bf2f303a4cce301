import { ApiProblem, objectClient, type Schemas, unwrap } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { visitHttps, visitSftp } from '#libs/sites';
import { OperationFailed } from '../../exit-codes.js';
import { listAll } from '../../lookup.js';
import { safeText } from '../../output/table.js';
import type { Session } from '../../session.js';
import { listAllAddresses } from './site-addresses.js';

type Site = Schemas['SiteView'];

interface Finding {
  readonly text: string;
  readonly isFault: boolean;
}

const FAILED_RUNS: readonly Schemas['CronRunState'][] = ['missed', 'lost', 'failed', 'timed-out'];

/** Reports on the certificate of a site and on all that it owns, and fails if one of them does not work. */
export async function verifyParts(session: Session, site: Site, domain: string): Promise<void> {
  const parts = Object.entries({
    addresses: checkPair(site),
    certificate: await checkCertificate(site, domain),
    databases: await checkDatabases(session, site),
    'upload accounts': await checkUploads(session, site),
    'cron jobs': await checkCronJobs(session, site),
    DNS: await checkZones(session, site),
    mail: await checkMail(session, site),
  });
  for (const { text } of parts.flatMap(([, findings]) => findings)) session.printer.note(safeText(text));
  const failed = parts.filter(([, findings]) => findings.some(({ isFault }) => isFault)).map(([name]) => name);
  if (failed.length > 0)
    throw new OperationFailed(`These parts of the site do not work: ${failed.join(', ')}.`, undefined);
}

/** The trial from a director uses only one address family, but the status of the site covers both. */
function checkPair({ status: { addressFault } }: Site): Finding[] {
  return typeof addressFault === 'string' ? [{ text: addressFault, isFault: true }] : [];
}

async function checkCertificate(site: Site, domain: string): Promise<Finding[]> {
  const { status } = site;
  const automatic = status.automaticHttps;
  const findings: Finding[] = [];
  if (automatic.state !== 'off' && automatic.state !== 'secured')
    findings.push({ text: `Automatic HTTPS: ${automatic.reason}`, isFault: automatic.state === 'failing' });
  if (status.certificate === null) return findings;
  const secured = automatic.names.find(({ isSecured }) => isSecured)?.name ?? domain;
  const visits = await Promise.all(
    listAllAddresses(site).map((virtualIp) => visitHttps({ virtualIp, domain: secured })),
  );
  return [...findings, ...visits.map(({ state, reason }) => ({ text: reason, isFault: state === 'down' }))];
}

async function checkDatabases(session: Session, site: Site): Promise<Finding[]> {
  const judge = (noun: string, { name, status }: Schemas['DatabaseView' | 'DatabaseUserView']): Finding => ({
    text: `${noun} ${name}: ${status.reason || status.state}`,
    isFault: status.state !== 'ready',
  });
  const databases = await listOwned<Schemas['DatabaseView']>(session, 'database', site);
  const users = await listOwned<Schemas['DatabaseUserView']>(session, 'database-user', site);
  return [...databases.map((one) => judge('Database', one)), ...users.map((one) => judge('Database user', one))];
}

async function checkUploads(session: Session, site: Site): Promise<Finding[]> {
  const accounts = await listOwned<Schemas['UploadAccountView']>(session, 'upload-account', site);
  const worst = (accounts.find(({ status }) => status.state !== 'up') ?? accounts[0])?.status;
  if (worst === undefined) return [];
  const visits = await Promise.all(
    listAllAddresses(site).map((virtualIp) => visitSftp({ virtualIp, port: worst.port })),
  );
  // This host may be unable to reach the virtual IP, although visitors can.
  return [
    { text: `Upload accounts: ${worst.reason}`, isFault: worst.state !== 'up' },
    ...visits.map(({ reason }) => ({ text: reason, isFault: false })),
  ];
}

async function checkCronJobs(session: Session, site: Site): Promise<Finding[]> {
  const jobs = await listOwned<Schemas['CronJobView']>(session, 'cron-job', site);
  return jobs
    .filter(({ spec }) => spec.enabled)
    .map(({ name, status: { blockedBy, lastRun } }) => ({
      text: `Cron job ${name}: ${blockedBy ?? (lastRun === null ? 'no run yet' : `last run ${lastRun.state}`)}`,
      isFault: blockedBy !== null || (lastRun !== null && FAILED_RUNS.includes(lastRun.state)),
    }));
}

/** A zone that is not delegated yet is no fault, because it is prepared before a domain moves here. */
async function checkZones(session: Session, site: Site): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { id, spec, status } of await listOwned<Schemas['DnsZoneView']>(session, 'dns-zone', site)) {
    const { body } = unwrap(await session.api.POST('/api/v1/dns-zones/{id}/examine', { params: { path: { id } } }));
    findings.push(
      { text: `DNS zone ${spec.domain}: ${status.reason}`, isFault: status.state !== 'up' },
      { text: body.reason, isFault: body.state === 'broken' },
    );
  }
  return findings;
}

async function checkMail(session: Session, site: Site): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { id, name, spec, status } of await listOwned<Schemas['MailDomainView']>(session, 'mail-domain', site)) {
    if (status.state !== 'up')
      findings.push({ text: `Mail domain ${name}: ${status.reason}`, isFault: status.state !== 'degraded' });
    if (!spec.acceptsMail || status.state === 'down' || status.state === 'unknown') continue;
    const { body } = unwrap(await session.api.POST('/api/v1/mail-domains/{id}/examine', { params: { path: { id } } }));
    findings.push({ text: `Mail domain ${name}: ${body.reason}`, isFault: !body.isDelivered });
  }
  return findings;
}

async function listOwned<View>(
  { api }: Session,
  type: 'database' | 'database-user' | 'upload-account' | 'cron-job' | 'dns-zone' | 'mail-domain',
  { id: site }: Site,
): Promise<readonly View[]> {
  const client = objectClient<View>(api, kindOf(type).path);
  try {
    return (await listAll((query) => client.list({ ...query, site }), {})).items;
  } catch (error) {
    // A token may verify sites without being allowed to read them.
    if (error instanceof ApiProblem && error.status === 403) return [];
    throw error;
  }
}
