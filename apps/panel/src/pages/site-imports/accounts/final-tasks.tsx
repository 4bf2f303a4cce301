import { Title } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import type { AccountImport } from '../../../api/account-imports.js';
import { answerOf, api } from '../../../api/client.js';
import { sitesQuery } from '../../../api/hosting.js';
import { allOf } from '../../../api/pages.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { CompareDialog } from '../compare/compare-dialog.js';

type Site = Schemas['SiteView'];
type Planned = NonNullable<AccountImport['plan']>['sites'][number];

const t = texts.accountImports;

/** The tasks that are done on a tab of each site that they concern. */
const ON_TABS = [
  ['zones', 'domains', ({ zones }: Planned) => zones.length > 0],
  ['mx-records', 'mail', ({ mail }: Planned) => mail.length > 0],
  ['cron-jobs', 'cron', ({ cronJobs }: Planned) => cronJobs > 0],
] as const;

/** What is left to do after an import, with links to the places where it is done. */
export function FinalTasks({ present: { taskDetails, plan } }: { present: AccountImport }): ReactElement {
  const [compared, setCompared] = useState<Site | null>(null);
  const allSites = useQuery({ ...sitesQuery(), refetchInterval: false }).data?.items ?? [];
  const q = plan?.account ?? '';
  const account = useQuery({
    queryKey: ['account', 'named', q],
    queryFn: allOf((page) => answerOf(api.GET('/api/v1/accounts', { params: { query: { ...page, q } } }))),
    enabled: q !== '',
  }).data?.items.find(({ name }) => name === q);
  const findSites = (fits: (planned: Planned) => boolean): Site[] =>
    allSites.filter(({ name }) => plan?.sites.some((planned) => planned.name === name && fits(planned)));
  const renderLinks = (kind: Schemas['ImportTaskKind']): ReactNode => {
    if (kind === 'compare')
      return findSites(() => true).map((site) => (
        <ActionButton key={site.id} scope="sites:write" variant="link" isInline onClick={() => setCompared(site)}>
          {t.compareSite(site.title)}
        </ActionButton>
      ));
    if (kind === 'login' && account !== undefined)
      return (
        <Link to="/accounts/$accountId" params={{ accountId: account.id }}>
          {t.toLogins(account.name)}
        </Link>
      );
    return ON_TABS.filter(([onTab]) => onTab === kind).flatMap(([, tab, fits]) =>
      findSites(fits).map(({ id, title }) => (
        <Link key={id} to="/sites/$siteId/$tab" params={{ siteId: id, tab }}>
          {title} › {texts.sitePage.tabs[tab]}
        </Link>
      )),
    );
  };
  return (
    <section aria-label={t.tasks}>
      <Title headingLevel="h2">{t.tasks}</Title>
      <ol className="consequences">
        {taskDetails.map(({ kind, text, command }) => (
          <li key={text}>
            {command === null ? text : `${text}.`}
            <div className="links">{renderLinks(kind)}</div>
          </li>
        ))}
      </ol>
      {compared !== null && <CompareDialog site={compared} onClose={() => setCompared(null)} />}
    </section>
  );
}
