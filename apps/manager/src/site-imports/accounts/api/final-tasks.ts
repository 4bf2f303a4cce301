import type { AccountImportEntity, ImportDetails } from '../../model/account-import.js';
import type { ImportTaskView } from './import-view.dto.js';

/** Lists what is left to do after an import: first what does not work yet, and then the switch, in its order. */
export function listFinalTasks(
  { details: { source } }: AccountImportEntity,
  { plan, steps }: NonNullable<ImportDetails['run']>,
  addresses: readonly string[],
): ImportTaskView[] {
  const { sites } = plan;
  const join = (names: readonly string[]): string => names.join(', ');
  const zones = sites.flatMap((site) => site.zones);
  const mailDomains = sites.flatMap(({ mail }) => mail.map(({ domain }) => domain));
  const withJobs = sites.filter(({ cronJobs }) => cronJobs.length > 0).map(({ name }) => name);
  const lastPass =
    'server' in source
      ? 'Repeat the import just before you change DNS, and then remove it, which deletes its copy and the login.'
      : 'If the former sites are still in use, import a new backup just before you change DNS.';
  const switchTasks = [
    toTask(
      'compare',
      "Compare the pages with the former server's",
      `directorate sites compare ${sites.map(({ name }) => name).join(' ')}`,
    ),
    toTask('other', lastPass),
    toTask('other', `Point ${join(sites.flatMap(({ domains }) => domains))} to ${addresses.join(' or ')} in DNS.`),
    zones.length > 0 &&
      toTask(
        'zones',
        `The zones of ${join(zones)} still have the former server's records. Delete its A, MX and SPF records there, and the cluster's take their place. If a domain uses DNSSEC, remove its DS record at the registrar two days before you change its name servers.`,
      ),
    mailDomains.length > 0 &&
      toTask(
        'mx-records',
        `Point the MX records of ${join(mailDomains)} to the cluster, and afterwards fetch the mail that still reached the former server.`,
      ),
    withJobs.length > 0 &&
      toTask(
        'cron-jobs',
        `Enable the cron jobs of ${join(withJobs)} when the former server no longer runs them. Their times are UTC.`,
      ),
  ];
  const all = [
    ...plan.warnings.map((text) => toTask('other', text)),
    ...steps.flatMap(({ tasks = [], loginTask }) => [
      ...tasks.map((text) => toTask('other', text)),
      ...(loginTask === undefined ? [] : [toTask('login', loginTask.text, loginTask.command)]),
    ]),
    ...switchTasks.filter((task) => task !== false),
  ];
  return [...new Map(all.map((task) => [task.text, task])).values()];
}

/** A task with a command has no full stop, because the command or a link follows it. */
const toTask = (kind: ImportTaskView['kind'], text: string, command: string | null = null): ImportTaskView => ({
  kind,
  text,
  command,
});
