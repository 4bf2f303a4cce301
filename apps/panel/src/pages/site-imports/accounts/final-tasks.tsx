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

/** The API gives the tasks as sentences for the command line. These patterns find those that the panel can do. */
const COMPARE = /: directorate sites compare .*/;
const LOGIN = /: directorate accounts save-login .*/;
const ON_TABS = [
  [/^The zones of /, 'domains', ({ zones }: Planned) => zones.length > 0],
  [/^Point the MX records /, 'mail', ({ mail }: Planned) => mail.length > 0],
  [/^Enable the cron jobs /, 'cron', ({ cronJobs }: Planned) => cronJobs > 0],
] as const;

/** What is left to do after an import, with links to the places where it is done. */
export function FinalTasks({ present: { tasks, plan } }: { present: AccountImport }): ReactElement {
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
  const renderLinks = (task: string): ReactNode => {
    if (COMPARE.test(task))
      return findSites(() => true).map((site) => (
        <ActionButton key={site.id} scope="sites:write" variant="link" isInline onClick={() => setCompared(site)}>
          {t.compareSite(site.title)}
        </ActionButton>
      ));
    if (LOGIN.test(task) && account !== undefined)
      return (
        <Link to="/accounts/$accountId" params={{ accountId: account.id }}>
          {t.toLogins(account.name)}
        </Link>
      );
    return ON_TABS.filter(([pattern]) => pattern.test(task)).flatMap(([, tab, fits]) =>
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
        {tasks.map((task) => (
          <li key={task}>
            {t.withoutCommand(task.replace(COMPARE, '.').replace(LOGIN, '.'))}
            <div className="links">{renderLinks(task)}</div>
          </li>
        ))}
      </ol>
      {compared !== null && <CompareDialog site={compared} onClose={() => setCompared(null)} />}
    </section>
  );
}
