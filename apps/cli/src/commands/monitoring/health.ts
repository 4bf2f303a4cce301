import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import type { SessionOf } from '../../session.js';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import { renderTable, safeText, type Column } from '../../output/table.js';

type Part = Schemas['HealthView']['parts'][number];

const REHEARSAL =
  'This is a rehearsal of a recovery. It has no virtual IPs, sends nothing, and runs no cron jobs or backups.';

const PARTS: readonly Column<Part>[] = [
  { heading: 'PART', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

/** Adds `health`, which shows the overall state of the cluster. */
export function addHealth(program: Command, sessionOf: SessionOf): void {
  program
    .command('health')
    .alias('status')
    .description('show the health of the cluster and its parts')
    .option('--check', 'exit with status 1 unless everything is up')
    .action(async (options: { readonly check?: boolean }, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/health'));
      const summary = session.printer.isBrief ? (await session.api.GET('/api/v1/health/summary')).data : undefined;
      session.printer.summary(body, renderHealth(body, summary));
      if (options.check !== true || body.state === 'up') return;
      throw new OperationFailed(`The cluster is ${body.state}: ${body.reason}`, undefined, EXIT.refused);
    });
}

function renderHeadline({ headline, siteProblems }: Schemas['HealthSummaryView']): string[] {
  const problems = siteProblems.map(({ text, count, sites }) => {
    const more = count > sites.length ? ` and ${count - sites.length} more` : '';
    return `  ${safeText(`${text}: ${sites.map(({ title }) => title).join(', ')}${more}`)}`;
  });
  return [safeText(`${headline}.`), ...problems];
}

function renderHealth(health: Schemas['HealthView'], summary: Schemas['HealthSummaryView'] | undefined): string {
  const { state, reason, parts, nodes, virtualServices, outages, openAlarms, unwatched } = health;
  return [
    ...(health.isRehearsal === true ? [REHEARSAL, ''] : summary === undefined ? [] : renderHeadline(summary)),
    safeText(`The cluster is ${state}: ${reason}`),
    '',
    renderTable(
      PARTS,
      parts.flatMap((part) => listRows(part, health)),
    ),
    '',
    `Nodes: ${renderCounts(nodes)}`,
    `Virtual services: ${renderCounts(virtualServices)}`,
    ...(outages === 0 ? [] : [`Outages of stores, sites, SMS or writer roles: ${outages}`]),
    `Unacknowledged alarms: ${openAlarms === 0 ? 'none' : `${openAlarms} (see "directorate alarms list")`}`,
    ...unwatched.map(({ from, to }) => `No manager monitored the cluster from ${from} to ${to}.`),
  ].join('\n');
}

/** Returns one row for each problem of a part, or the part itself if it has none. */
function listRows(part: Part, { problems }: Schemas['HealthView']): Part[] {
  const own = problems.filter((problem) => problem.part === part.name);
  return own.length === 0 ? [part] : own.map(({ state, reason }) => ({ name: part.name, state, reason }));
}

/** Renders counts by state, such as `3 up, 1 down`, omitting zeros. */
function renderCounts(counts: Readonly<Record<string, number>>): string {
  const present = Object.entries(counts).filter(([, count]) => count > 0);
  return present.length === 0 ? 'none' : present.map(([state, count]) => `${count} ${state}`).join(', ');
}
