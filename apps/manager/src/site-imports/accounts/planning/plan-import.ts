import { type AccountSurvey, DOCUMENT_ROOT_PATTERN, type SurveyedHost } from '#libs/contracts';
import { userNameFor } from '#libs/sites';
import type { ImportChoices, ImportPlan, PlannedSite } from '../../model/account-import.js';
import { chooseImportedQuota } from '../../model/database-quota.js';
import { DatabaseDivision } from './divide-databases.js';
import { type ChosenHost, findParentHost, HomeDivision, isAtOrBelow, isImported } from './divide-home.js';
import { findObstacles } from './find-obstacles.js';
import type { ImportFacts, PresentSite } from './import-facts.js';
import { shareDisk } from './share-disk.js';

/** The link that stands for a document root whose name a site's settings cannot hold. */
const ROOT_LINK = 'document-root';

/** Turns the survey of an account into sites. It names everything that it can know to stand in the way. */
export function planImport(survey: AccountSurvey, choices: ImportChoices, facts: ImportFacts): ImportPlan {
  const all = survey.hosts.map((host): ChosenHost => ({
    ...host,
    correction: choices.corrections?.find(({ domain }) => host.domains.includes(domain)) ?? {},
    present: findImportedSite(host, survey, facts),
  }));
  const hosts = mergeSkippedSubdomains(all);
  const home = new HomeDivision(survey, hosts);
  const databases = new DatabaseDivision(survey, hosts, home);
  const warnings = [...survey.notes, ...home.listWarnings(), ...databases.warnings];
  const names = new Set([...facts.takenSiteNames, ...hosts.flatMap(({ correction }) => correction.name ?? [])]);
  const jobOwners = survey.cronJobs.map((job) => findJobOwner(job, survey, hosts, home));
  const drafts = hosts.filter(isImported).map((host): PlannedSite => {
    const { domains, root, correction, present } = host;
    const name = present?.name ?? correction.name ?? userNameFor(domains[0] ?? '', (one) => names.has(one));
    names.add(name);
    const share = databases.shareOf(host);
    const phpVersion =
      correction.phpVersion ??
      (present === undefined ? choosePhp(host.phpVersion, facts.phpVersions) : present.phpVersion);
    const mail = survey.mail.filter(({ domain }) => domains.includes(domain));
    warnings.push(...listSiteWarnings(host));
    return {
      name,
      isNew: present === undefined,
      domains,
      root,
      documentRoot: DOCUMENT_ROOT_PATTERN.test(root) ? root : ROOT_LINK,
      ...home.shareOf(host),
      ...share,
      databases: share.databases.map((database) => ({
        ...database,
        quotaMegabytes: chooseImportedQuota(database.bytes),
      })),
      formerPhpVersion: host.phpVersion,
      phpVersion,
      usesApache: correction.usesApache ?? present?.usesApache ?? host.apacheReason !== null,
      quotaMegabytes: 0,
      mail: facts.hasMailService ? mail : [],
      zones: facts.hasDnsService ? survey.zones.filter((zone) => domains.includes(zone)) : [],
      cronJobs: jobOwners.flatMap((owner, index) => (owner === host ? index : [])),
      hasCertificate: host.hasCertificate,
    };
  });
  const isOlderSource = hosts.some(({ present }) => (present?.sourceMadeAt?.toISOString() ?? '') > survey.madeAt);
  if (isOlderSource)
    warnings.push(`This source is from ${survey.madeAt}, and older than the one that the sites were imported from.`);
  warnings.push(...listPhpWarnings(drafts, facts), ...listMailWarnings(drafts, survey, facts));
  const { sites, shortage } = shareDisk(drafts, facts);
  const [onlyService] = facts.databaseServices.length === 1 ? facts.databaseServices : [];
  const service =
    choices.databaseService === undefined
      ? onlyService
      : facts.databaseServices.find(({ name }) => name === choices.databaseService);
  const plan = {
    account: facts.account?.name ?? choices.account ?? survey.user,
    isNewAccount: facts.account === null,
    databaseServiceId: survey.databases.length === 0 ? null : (service?.id ?? null),
    isOlderSource,
    sites,
  };
  const obstacles = [...findObstacles(plan, survey, choices, facts), ...(shortage === null ? [] : [shortage])];
  return { ...plan, obstacles, warnings: [...new Set(warnings)] };
}

/** The pages of a skipped subdomain stay a directory of its parent, which then needs what they need. */
function mergeSkippedSubdomains(all: readonly ChosenHost[]): ChosenHost[] {
  const merged = all.filter(
    (host) => !isImported(host) && host.present === undefined && findParentHost(host, all) !== undefined,
  );
  const kept = all.filter((host) => !merged.includes(host));
  return kept.map((host) => {
    const parts = [host, ...merged.filter((one) => findParentHost(one, kept) === host)];
    return {
      ...host,
      references: [...new Set(parts.flatMap(({ references }) => references))],
      apacheReason: parts.find(({ apacheReason }) => apacheReason !== null)?.apacheReason ?? null,
    };
  });
}

/** An import replaces the data of a site, so it uses only one that an import of the same account has created. */
function findImportedSite(
  { domains }: SurveyedHost,
  { user }: AccountSurvey,
  { sites, account }: ImportFacts,
): PresentSite | undefined {
  return sites.find(
    (site) =>
      site.formerUser === user &&
      site.accountId === account?.id &&
      domains.some((domain) => site.domains.includes(domain)),
  );
}

const rankOf = (version: string): number => version.split('.').reduce((rank, part) => rank * 100 + Number(part), 0);

/** Chooses the same version, or else the next newer one, because old code breaks more with every release. */
function choosePhp(former: string | null, installed: readonly string[]): string | null {
  if (former === null) return null;
  const sorted = installed.toSorted((one, other) => rankOf(one) - rankOf(other));
  return sorted.find((version) => rankOf(version) >= rankOf(former)) ?? sorted.at(-1) ?? null;
}

function listSiteWarnings(host: ChosenHost): string[] {
  const [domain] = host.domains;
  const warnings: string[] = [];
  if (host.unsupported !== null)
    warnings.push(
      `${domain} is a ${host.unsupported} application, which cannot run here. Only its static files will work.`,
    );
  if (host.apacheReason !== null && host.correction.usesApache === false)
    warnings.push(`Without Apache, ${host.apacheReason} is not applied as it was.`);
  return warnings;
}

function listPhpWarnings(sites: readonly PlannedSite[], { phpVersions }: ImportFacts): string[] {
  const changed = sites.filter(
    ({ isNew, phpVersion, formerPhpVersion: former }) =>
      isNew && (former === null ? phpVersion === null : !phpVersions.includes(former)),
  );
  return [...Map.groupBy(changed, ({ formerPhpVersion }) => formerPhpVersion ?? '')].map(([former, group]) => {
    const names = group.map(({ domains }) => domains[0]).join(', ');
    return former === ''
      ? `The source does not name the former version of PHP. Check that these work with the newest: ${names}`
      : `The app servers lack PHP ${former}. Check that these work with another version: ${names}`;
  });
}

function listMailWarnings(
  sites: readonly PlannedSite[],
  { mail }: AccountSurvey,
  { hasMailService }: ImportFacts,
): string[] {
  const missing = mail.filter((one) => !sites.some((site) => site.mail.includes(one))).map(({ domain }) => domain);
  const reason = hasMailService ? 'skipped domains get no site' : 'the cluster has no mail service';
  const isRepeated = sites.some(({ isNew, mail: own, zones }) => !isNew && own.length + zones.length > 0);
  return [
    ...(missing.length === 0 ? [] : [`The mail of ${missing.join(', ')} is not imported, because ${reason}.`]),
    ...(isRepeated
      ? [
          'Mailboxes, forwarders and zones that exist keep their settings. Repeat here what was changed in them on the former server.',
        ]
      : []),
  ];
}

function findJobOwner(
  { path, domain }: AccountSurvey['cronJobs'][number],
  survey: AccountSurvey,
  hosts: readonly ChosenHost[],
  home: HomeDivision,
): ChosenHost | undefined {
  if (path !== null && (domain === null || survey.hosts.some(({ project }) => isAtOrBelow(path, project))))
    return home.findOwners(path)[0];
  return domain === null ? hosts[0] : hosts.find(({ domains }) => domains.includes(domain));
}
