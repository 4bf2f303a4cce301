import type { Command } from 'commander';
import { ApiProblem, unwrap, type Schemas } from '#libs/api-client';
import { idempotent } from '../../../change.js';
import { EXIT, OperationFailed } from '../../../exit-codes.js';
import { duration, many, omitUnset, wholeNumber } from '../../../options.js';
import { safeText } from '../../../output/table.js';
import type { Session, SessionOf } from '../../../session.js';
import { siteOf } from '../../sites/lookup/find-site.js';

type Comparison = Schemas['SiteComparisonView'];

interface CompareOptions {
  readonly old?: string;
  readonly path?: string[];
  readonly pages?: number;
  readonly timeLimit?: number;
}

/** Longer than the longest comparison that the manager allows. */
const SILENCE_MS = 1_900_000;
const CONFLICT = 409;

/** Adds `sites compare`, which shows whether the cluster serves the same pages as the old server. */
export function addCompare(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('compare <site...>')
    .description('fetch the pages of sites from their old server and from the cluster, and list the differences')
    .option('--old <address>', 'IP address of the old server (default: where DNS points)')
    .option('--path <path>', 'also compare this path, to which no link leads; can be repeated', many)
    .option('--pages <count>', 'maximum number of linked pages for each site (default: 50)', wholeNumber)
    .option('--time-limit <time>', 'maximum time for each site, such as 10m (default: 4m)', duration)
    .action(async (names: string[], options: CompareOptions, command: Command) => {
      const session = sessionOf(command);
      const body = omitUnset({
        oldAddress: options.old,
        paths: options.path,
        pages: options.pages,
        seconds: options.timeLimit,
      });
      // All names are looked up first, so that a typing error does not end a long run.
      const sites: Schemas['SiteView'][] = [];
      for (const name of names) sites.push((await siteOf(session, name)).body);
      const items: Comparison[] = [];
      for (const site of sites) {
        session.printer.note(`Comparing ${site.name}…`);
        const comparison = await compareSite(session, site, body);
        session.printer.text(renderComparison(comparison), null);
        items.push(comparison);
      }
      session.printer.text(null, { items });
      assertSame(items);
    });
}

/** A site that cannot be compared now, for example because it is suspended, does not stop the others. */
async function compareSite(
  session: Session,
  { id, name }: Schemas['SiteView'],
  body: Schemas['CompareSite'],
): Promise<Comparison> {
  const params = { path: { id }, header: idempotent() };
  try {
    return unwrap(await session.withTimeout(SILENCE_MS).POST('/api/v1/sites/{id}/import/compare', { params, body }))
      .body;
  } catch (error) {
    if (!(error instanceof ApiProblem) || error.status !== CONFLICT) throw error;
    const nothing = { oldAddresses: [], clusterAddresses: [], pages: 0, assets: 0, differences: [], notes: [] };
    return { name, outcome: 'incomplete', ...nothing, obstacles: [error.message] };
  }
}

const countOf = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function renderComparison(comparison: Comparison): string {
  const { name, outcome, pages, assets, oldAddresses, clusterAddresses, differences, obstacles, notes } = comparison;
  const verdicts = {
    same: 'no differences',
    different: countOf(differences.length, 'difference'),
    incomplete: 'incomplete',
  };
  const scope = `${countOf(pages, 'page')} and ${countOf(assets, 'asset')}`;
  const servers = `old server ${oldAddresses.join(', ')}, cluster ${clusterAddresses.join(', ')}`;
  return [
    pages === 0 ? `${name}: not compared` : `${name}: ${verdicts[outcome]} (${scope}; ${servers})`,
    ...differences.flatMap(({ kind, url, old, cluster }) => [
      `  ${kind}  ${url}`,
      `    old:     ${old}`,
      `    cluster: ${cluster}`,
    ]),
    ...obstacles.map((obstacle) => `  Problem: ${obstacle}`),
    ...notes.map((note) => `  Note: ${note}`),
  ]
    .map(safeText)
    .join('\n');
}

function assertSame(comparisons: readonly Comparison[]): void {
  const list = (wanted: Comparison['outcome']): string =>
    comparisons.flatMap(({ name, outcome }) => (outcome === wanted ? name : [])).join(', ');
  const [incomplete, different] = [list('incomplete'), list('different')];
  if (incomplete !== '')
    throw new OperationFailed(`The comparison is incomplete for ${incomplete}.`, undefined, EXIT.refused);
  if (different !== '')
    throw new OperationFailed(`The cluster differs from the old server for ${different}.`, undefined, EXIT.differs);
}
