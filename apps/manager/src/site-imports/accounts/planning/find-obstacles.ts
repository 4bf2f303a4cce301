import type { AccountSurvey } from '#libs/contracts';
import { formatSize } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import { servedNames } from '#libs/sites';
import { addTotals, describeGrowthBeyond } from '../../../accounts/model/totals.js';
import { isName } from '../../../platform/http/bodies/text.js';
import type { ImportChoices, ImportPlan, PlannedSite } from '../../model/account-import.js';
import type { ImportFacts } from './import-facts.js';
import { bytesOfSite } from './share-disk.js';

type Draft = Omit<ImportPlan, 'obstacles' | 'warnings'>;

/** Lists all the reasons why a plan cannot be carried out. */
export function findObstacles(
  plan: Draft,
  survey: AccountSurvey,
  choices: ImportChoices,
  facts: ImportFacts,
): string[] {
  return [
    ...(plan.sites.length === 0 ? ['There is no document root to import. Name one with its domain.'] : []),
    ...checkAccount(plan, survey, choices, facts),
    ...checkCorrections(survey, choices, facts),
    ...checkCluster(plan, choices, facts),
    ...plan.sites.flatMap((site) => [...checkSite(site, facts)]),
    ...describeGrowthBeyond(facts.plan, facts.totals, addTotals(facts.totals, countAdded(plan.sites, facts))),
  ];
}

function* checkAccount(
  plan: Draft,
  { user }: AccountSurvey,
  choices: ImportChoices,
  facts: ImportFacts,
): Generator<string> {
  const { account } = facts;
  if (account === null) {
    if (!isName(plan.account)) yield `An account cannot have the name ${plan.account}. Choose another.`;
    if (choices.plan !== undefined && facts.plan === null) yield `There is no plan ${choices.plan}.`;
    return;
  }
  if (choices.account === undefined && plan.sites.every(({ isNew }) => isNew))
    yield `Another account has the name ${user}. Choose a new name, or name that account to add the sites to it.`;
  if (choices.plan !== undefined && choices.plan !== account.plan?.name)
    yield `The account ${account.name} exists, and does not have the plan ${choices.plan}. Change its plan first.`;
  if (account.spec.state !== 'active') yield `The account ${account.name} is ${account.spec.state}. Resume it first.`;
}

function* checkCorrections(
  { hosts, databases }: AccountSurvey,
  choices: ImportChoices,
  facts: ImportFacts,
): Generator<string> {
  const given = new Set<string>();
  for (const { domain, phpVersion, databases: names = [] } of choices.corrections ?? []) {
    if (!hosts.some(({ domains }) => domains.includes(domain)))
      yield `The account has no domain ${domain} that can be imported.`;
    if (phpVersion !== undefined && !facts.phpVersions.includes(phpVersion))
      yield `PHP ${phpVersion} is not installed on all app servers. They have: ${facts.phpVersions.join(', ') || 'none'}.`;
    for (const name of names) {
      if (!databases.some((one) => one.name === name)) yield `The account has no database ${name}.`;
      else if (given.has(name)) yield `The database ${name} can belong to one site only.`;
      given.add(name);
    }
  }
}

function* checkCluster(
  { sites, databaseServiceId }: Draft,
  choices: ImportChoices,
  facts: ImportFacts,
): Generator<string> {
  const { store, databaseServices } = facts;
  const bytes = sites.filter(({ isNew }) => isNew).reduce((sum, site) => sum + bytesOfSite(site), 0);
  if (store === null)
    yield choices.store === undefined
      ? 'The cluster has no store for sites yet.'
      : `There is no store ${choices.store}.`;
  else if (store.freeBytes !== null && bytes > store.freeBytes)
    yield `The sites need ${formatSize(bytes)}, but the store ${store.name} has only ${formatSize(store.freeBytes)} free.`;
  if (databaseServiceId === null && sites.some(({ databases }) => databases.length > 0))
    yield databaseServices.length === 0
      ? 'The account has databases, but the cluster has no database service.'
      : `Choose a database service: ${databaseServices.map(({ name }) => name).join(', ')}.`;
}

function* checkSite(site: PlannedSite, { sites, claims, takenSiteNames }: ImportFacts): Generator<string> {
  for (const { name } of site.databases.filter(({ bytes }) => bytes === 0))
    yield `The dump of ${name} is empty or missing. Make a new backup, or name the databases of ${site.domains[0]} without it.`;
  for (const [type, count] of [
    ['mailbox', 'mailboxes'],
    ['mail-forwarder', 'forwarders'],
  ] as const) {
    const { plural, maxPerSite } = kindOf(type);
    if (site.mail.reduce((sum, one) => sum + one[count], 0) > maxPerSite)
      yield `${site.domains[0]} has more than the ${maxPerSite} ${plural} that a site can have.`;
  }
  if (site.isNew && takenSiteNames.has(site.name)) yield `Another site has or had the name ${site.name}.`;
  for (const other of sites) {
    const domain = servedNames(site.domains).find((one) => other.domains.includes(one));
    if (domain !== undefined && (site.isNew || other.name !== site.name))
      yield `${domain} belongs to the site ${other.name}. Remove it there, or skip ${site.domains[0]}.`;
    else if (other.name === site.name && other.documentRoot !== site.documentRoot)
      yield `The site ${site.name} serves ${other.documentRoot || 'its directory html'}, and not ${site.documentRoot}. Change its document root first.`;
  }
  for (const [type, objects] of [
    ['database', site.databases],
    ['database-user', site.databaseUsers],
  ] as const) {
    const { noun, plural, maxPerSite } = kindOf(type);
    if (objects.length > maxPerSite)
      yield `${site.domains[0]} would get ${objects.length} ${plural}, but a site can have ${maxPerSite}. Name the databases of each site.`;
    for (const { name } of objects) {
      const claim = claims.find(
        (one) => one.kind === type && one.name === name.toLowerCase() && one.site !== site.name,
      );
      if (claim !== undefined)
        yield `The site ${claim.site} has or had a ${noun} named ${name}. Rename it on the former server, or leave it out.`;
    }
  }
}

/** Counts what the account gets in addition. The mailboxes of a repeated import mostly exist already. */
function countAdded(sites: readonly PlannedSite[], { sites: present }: ImportFacts): Parameters<typeof addTotals>[1] {
  const count = (kind: string, planned: (site: PlannedSite) => number): number =>
    sites.reduce((sum, site) => {
      const objects = present.find(({ name }) => !site.isNew && name === site.name)?.objects ?? [];
      return sum + Math.max(0, planned(site) - objects.filter((one) => one.startsWith(`${kind} `)).length);
    }, 0);
  const known = new Set(present.flatMap(({ domains }) => domains));
  return {
    sites: sites.filter(({ isNew }) => isNew).length,
    domains: sites.flatMap(({ domains }) => domains).filter((domain) => !known.has(domain)).length,
    databases: count('database', ({ databases }) => databases.length),
    mailDomains: count('mail-domain', ({ mail }) => mail.length),
    mailboxes: count('mailbox', ({ mail }) => mail.reduce((sum, { mailboxes }) => sum + mailboxes, 0)),
    mailForwarders: count('mail-forwarder', ({ mail }) => mail.reduce((sum, { forwarders }) => sum + forwarders, 0)),
    cronJobs: count('cron-job', ({ cronJobs }) => cronJobs.length),
  };
}
