import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { LOG_LINES_MAX, SITE_LOGS, type SiteLog } from '#libs/contracts';
import { duration, wholeNumber } from '../../../options.js';
import { sizeText } from '../../../output/sizes.js';
import { type Column, safeText } from '../../../output/table.js';
import type { Session, SessionOf } from '../../../session.js';
import { siteOf } from '../lookup/find-site.js';

interface LogOptions {
  readonly log?: SiteLog;
  readonly search?: string;
  readonly last?: number;
  readonly limit: number;
  readonly follow?: boolean;
}

const POLL_MS = 2000;

const TRAFFIC_COLUMNS: readonly Column<Schemas['TrafficPeriodView']>[] = [
  { heading: 'PERIOD', cell: ({ period }) => period },
  { heading: 'REQUESTS', cell: ({ requests }) => requests },
  { heading: 'RECEIVED', cell: ({ receivedBytes }) => sizeText(receivedBytes) },
  { heading: 'SENT', cell: ({ sentBytes }) => sizeText(sentBytes) },
  {
    heading: 'CACHED',
    cell: ({ pageRequests, cacheHits }) =>
      pageRequests > 0 ? `${Math.floor((100 * cacheHits) / pageRequests)} %` : '',
  },
];

/** Adds `sites logs` and `sites traffic`. */
export function addLogs(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('logs <site>')
    .description("print the newest lines of a site's logs from all app servers")
    .addOption(new Option('--log <log>', 'print only this log').choices(SITE_LOGS))
    .option('--search <text>', 'print only lines that contain this text')
    .option('--last <duration>', 'print only lines that are at most this old, such as 15m', duration)
    .option('--limit <count>', 'maximum number of lines', wholeNumber, 100)
    .option('--follow', 'print new lines until Ctrl-C')
    .action(async (name: string, options: LogOptions, command: Command) => {
      const session = sessionOf(command);
      await printLogs(session, (await siteOf(session, name)).body.id, options);
    });

  noun
    .command('traffic <site>')
    .description("show a site's requests and bytes per month")
    .option('--days', 'show the last 31 days instead')
    .action(async (name: string, { days }: { days?: boolean }, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, name)).body.id } };
      const { body } = unwrap(await session.api.GET('/api/v1/sites/{id}/traffic', { params }));
      session.printer.table(body, days === true ? body.days : body.months, TRAFFIC_COLUMNS);
    });
}

async function printLogs({ api, printer, sleep }: Session, id: string, options: LogOptions): Promise<void> {
  const { log, search, last, follow } = options;
  const filter = { ...(log === undefined ? {} : { log }), ...(search === undefined ? {} : { search }) };
  const since = last === undefined ? {} : { after: new Date(Math.max(0, Date.now() - last * 1000)).toISOString() };
  let range: { limit: number; after?: string } = { limit: options.limit, ...since };
  let unreadNodes = new Set<string>();
  for (let isFirst = true; printer.isRead; isFirst = false) {
    const params = { path: { id }, query: { ...filter, ...range } };
    const { body } = unwrap(await api.GET('/api/v1/sites/{id}/logs', { params }));
    if (!isFirst && body.lines.length === LOG_LINES_MAX) printer.note('Too many lines arrived; some were skipped.');
    for (const line of body.lines) printer.entry(line, safeText(`${line.at} ${line.node} ${line.log}: ${line.text}`));
    for (const { node, reason } of body.unreadNodes) {
      if (!unreadNodes.has(node)) printer.note(safeText(`The lines of ${node} are missing: ${reason}`));
    }
    if (follow !== true) return;
    unreadNodes = new Set(body.unreadNodes.map(({ node }) => node));
    range = { limit: LOG_LINES_MAX, after: body.until };
    await sleep(POLL_MS);
  }
}
