import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import type { DocumentRoots } from '../document-roots.js';
import { SiteLogs } from './site-logs.js';

export function siteLogsFeature(
  { directory, documents, clock, log }: FeatureContext,
  roots: Pick<DocumentRoots, 'noteRequests'>,
) {
  const siteLogs = new SiteLogs({
    directory: directory.pathOf('web/log'),
    sites: () => documents.current()?.sections?.sites?.served,
    onRequests: (site, requests) => roots.noteRequests(site, requests),
    clock,
    log,
  });
  return {
    load: () => siteLogs.load(),
    start: { afterApply: () => siteLogs.start() },
    stop: { afterRoles: () => siteLogs.stop() },
    exports: siteLogs,
  } satisfies Feature;
}
