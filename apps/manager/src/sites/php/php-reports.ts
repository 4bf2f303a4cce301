import { ASK_PROVIDER } from '#libs/errors';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { LimitHitView, SitePhpStatusView, UnenforcedLimitsView } from './site-php.dto.js';
import { wordFor } from '../../platform/actor/audience.js';

/** Indexes what the app servers report about PHP and limits. It is built once for a whole list of sites. */
export class PhpReports {
  /** The versions of PHP on each app server that reports them, by node name. */
  readonly versionsByNode: ReadonlyMap<string, readonly string[]>;
  /** By site id, newest first. */
  readonly hits: ReadonlyMap<string, readonly LimitHitView[]>;
  private readonly versions: string[];
  private readonly unenforcedOn: UnenforcedLimitsView[];
  private readonly unsandboxedOn: UnenforcedLimitsView[];

  constructor(machines: readonly ReportingNode[]) {
    const nodes = machines.flatMap(({ name, roles, report }) =>
      roles.includes('app-server') && report !== null ? [{ node: name, report }] : [],
    );
    this.versionsByNode = new Map(nodes.flatMap(({ node, report: { php } }) => (php ? [[node, php.versions]] : [])));
    const [first = [], ...others] = this.versionsByNode.values();
    this.versions = first.filter((version) => others.every((versions) => versions.includes(version)));
    this.unenforcedOn = nodes.flatMap(({ node, report }) => {
      const reason = report.php?.unenforcedBecause;
      return typeof reason === 'string' ? [{ node, reason: wordFor(reason, ASK_PROVIDER) }] : [];
    });
    this.unsandboxedOn = nodes.flatMap(({ node, report }) => {
      const reason = report.php?.unsandboxedBecause;
      return typeof reason === 'string' ? [{ node, reason: wordFor(reason, ASK_PROVIDER) }] : [];
    });
    const hits = nodes
      .flatMap(({ node, report }) => (report.php?.hits ?? []).map((hit) => ({ ...hit, node, at: new Date(hit.at) })))
      .sort((one, other) => other.at.getTime() - one.at.getTime());
    this.hits = Map.groupBy(hits, ({ siteId }) => siteId);
  }

  readStatus(siteId: string): Omit<SitePhpStatusView, 'restartedAt'> {
    const limitHits = (this.hits.get(siteId) ?? []).map(({ limit, node, at }) => ({ limit, node, at }));
    return { versions: this.versions, limitHits, unenforcedOn: this.unenforcedOn, unsandboxedOn: this.unsandboxedOn };
  }
}
