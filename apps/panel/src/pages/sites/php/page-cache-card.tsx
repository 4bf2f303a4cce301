import { Alert, Card, CardBody, CardTitle, DescriptionList, Switch } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useRight } from '../../../api/rights.js';
import { texts } from '../../../texts/index.js';
import { exactly } from '../../../texts/times.js';
import { Fact } from '../../../ui/fact.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useCacheAction } from './cache-action.js';
import { useSiteChange } from './use-site-change.js';

const t = texts.pageCache;

function Facts({ hitPercent, cacheHits, pageRequests, purgedAt }: Schemas['PageCacheStatusView']): ReactElement {
  return (
    <DescriptionList isCompact isHorizontal isFluid>
      <Fact term={t.hitRate}>{hitPercent === null ? t.noRequests : t.hits(hitPercent, cacheHits, pageRequests)}</Fact>
      {purgedAt !== null && <Fact term={t.purgedAt}>{exactly(purgedAt)}</Fact>}
    </DescriptionList>
  );
}

/** Switches a site's page cache, shows its hit rate, and purges it. */
export function PageCacheCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const { pageCache } = site.status;
  const { may } = useRight('sites:write', grantedSite(site));
  const purge = useCacheAction(site, 'purge-cache', t.purge);
  // The request sets one field to the value that the user sees, so it cannot overwrite another user's change.
  const params = { path: { id: site.id }, header: { 'If-Match': '*' } };
  const switching = useMutation({
    mutationFn: (usesPageCache: boolean) =>
      answerOf(api.PATCH('/api/v1/sites/{id}', { params, body: { spec: { usesPageCache } } })),
    onSuccess: useSiteChange(),
  });
  const isInUse = pageCache.state === 'on';
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{t.about}</p>
        <Switch
          id="site-page-cache"
          label={t.use}
          isChecked={switching.isPending ? switching.variables : site.spec.usesPageCache}
          isDisabled={!may}
          onChange={(_event, isOn) => switching.mutate(isOn)}
        />
        {pageCache.reason !== '' && (
          <Alert isInline isPlain component="h3" variant="warning" title={pageCache.reason} />
        )}
        {isInUse && <Facts {...pageCache} />}
        {isInUse && may && <div>{purge.button}</div>}
        {switching.error !== null && <ProblemCard error={switching.error} />}
        {purge.problem}
      </CardBody>
    </Card>
  );
}
