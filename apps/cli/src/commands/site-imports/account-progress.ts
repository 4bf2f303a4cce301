import { ApiProblem, type Schemas, unwrap } from '#libs/api-client';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import { sizeText } from '../../output/sizes.js';
import { type Column, renderTable, safeText } from '../../output/table.js';
import type { Session } from '../../session.js';
import { inCliWords } from '../../cli-words.js';

export type AccountImport = Schemas['AccountImportView'];
type Site = Schemas['PlannedSiteView'];

const POLL_MS = 250;
/** Most imports end within seconds, and a large one need not be asked about so often. */
const SLOW_POLL_MS = 2000;
const FAST_POLLS = 240;

function describePhp({ formerPhpVersion, phpVersion, usesApache }: Site): string {
  const version = phpVersion ?? 'newest';
  const change =
    formerPhpVersion === null || formerPhpVersion === phpVersion ? version : `${formerPhpVersion} → ${version}`;
  return usesApache ? `${change}, Apache` : change;
}

function describeRest({ mail, zones, cronJobs, hasCertificate }: Site): string {
  const sum = (count: (one: Site['mail'][number]) => number): number =>
    mail.reduce((total, one) => total + count(one), 0);
  const amounts: [number, string, string][] = [
    [sum(({ mailboxes }) => mailboxes), 'mailbox', 'mailboxes'],
    [sum(({ forwarders }) => forwarders), 'forwarder', 'forwarders'],
    [zones.length, 'zone', 'zones'],
    [cronJobs, 'cron job', 'cron jobs'],
  ];
  const counted = amounts
    .filter(([count]) => count > 0)
    .map(([count, one, many]) => `${count} ${count === 1 ? one : many}`);
  return [...counted, ...(hasCertificate ? ['certificate'] : [])].join(', ');
}

const SITE_COLUMNS: readonly Column<Site>[] = [
  { heading: 'SITE', cell: ({ name, isNew }) => (isNew ? name : `${name} (exists)`) },
  { heading: 'DOMAINS', cell: ({ domains }) => domains },
  { heading: 'ROOT', cell: ({ root }) => root },
  { heading: 'SIZE', cell: ({ bytes }) => sizeText(bytes) },
  { heading: 'PHP', cell: describePhp },
  { heading: 'DATABASES', cell: ({ databases }) => databases },
  { heading: 'ALSO', cell: describeRest },
];

const section = (heading: string, lines: readonly string[], mark: (index: number) => string = () => '-'): string[] =>
  lines.length === 0 ? [] : ['', heading, ...lines.map((line, index) => `  ${mark(index)} ${safeText(line)}`)];

export function describePlan({ name, plan, server }: AccountImport): string {
  if (plan === null) return '';
  const key = server?.hostKey ? ` The server's SSH key is ${server.hostKey}.` : '';
  const others = plan.sites.flatMap(({ name: site, root, paths }) => {
    const beside = paths.filter((path) => path !== root && !path.startsWith('.'));
    return beside.length === 0 ? [] : `${site}: ${beside.join(', ')}`;
  });
  return [
    safeText(`${name} goes into the ${plan.isNewAccount ? 'new ' : ''}account ${plan.account}.${key}`),
    '',
    renderTable(SITE_COLUMNS, plan.sites),
    ...section('Imported beside the document roots, and not published:', others),
    ...section('Skipped:', plan.skippedDomains),
    ...section('Warnings:', plan.warnings),
    ...section('The import cannot start:', plan.obstacles),
  ].join('\n');
}

export function describeOutcome({ name, state, account, failure, steps, tasks, notes }: AccountImport): string {
  const open = steps.filter((step) => step.state !== 'done').map(({ title, detail }) => `${title}. ${detail}`.trim());
  const summary =
    state === 'succeeded'
      ? `${name} was imported into the account ${account}.`
      : `The import of ${name}: ${state}. ${failure?.message ?? ''}`;
  return [
    safeText(summary.trim()),
    ...section('Notes:', notes),
    ...section('Not done:', open),
    ...section('Still to do:', tasks, (index) => `${index + 1}.`),
  ].join('\n');
}

export const getImport = async ({ api }: Session, id: string): Promise<AccountImport> =>
  unwrap(await api.GET('/api/v1/account-imports/{id}', { params: { path: { id } } })).body;

export const isActive = ({ state }: Pick<AccountImport, 'state'>): boolean =>
  state === 'reading' || state === 'running';

/** Prints each step until the import rests. Throws if it has failed, or is still running at the deadline. */
export async function followImport(session: Session, begun: AccountImport, deadlineMs: number): Promise<AccountImport> {
  let [current, printed] = [begun, ''];
  for (let polls = 0; isActive(current); polls += 1) {
    if (Date.now() >= deadlineMs)
      throw new OperationFailed(
        `The import of ${current.name} is still running.`,
        'Repeat the command to follow it.',
        EXIT.stillRunning,
      );
    const step = current.steps.find(({ state }) => state === 'running');
    const line = `▸ ${step?.title}. ${step?.detail}`.trim();
    if (line !== printed) session.printer.note(safeText(line));
    printed = line;
    await session.sleep(polls < FAST_POLLS ? POLL_MS : SLOW_POLL_MS);
    current = await getImport(session, current.id).catch((error: unknown) => {
      if (error instanceof ApiProblem && error.status < 500) throw error;
      const step = {
        title: 'The manager does not answer',
        detail: 'The import continues when it is back.',
        operationId: null,
      };
      return { ...current, steps: [{ ...step, state: 'running' }] };
    });
  }
  if (current.state === 'cancelled')
    throw new OperationFailed(`The import of ${current.name} was cancelled.`, undefined);
  if (current.failure === null) return current;
  throw new OperationFailed(
    current.failure.message,
    inCliWords(current.failure) ?? 'Fix the cause, and repeat the command. It continues where it stopped.',
  );
}
