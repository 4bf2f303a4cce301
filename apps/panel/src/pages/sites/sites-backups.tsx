import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { StateLabel } from '../../ui/state-label.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { Ago } from '../../ui/time.js';
import { CoverageWarning } from '../backups/cluster/coverage-warning.js';
import { useSiteList } from './site-list.js';

type Site = Schemas['SiteView'];

const t = texts.clusterPages;

const partColumn = (heading: string, part: 'files' | 'databases'): Column<Site> => ({
  heading,
  isProse: true,
  value: ({ status }) => Date.parse(status.backup[part]?.backedUpAt ?? '') || 0,
  cell: ({ status }) => {
    const times = status.backup[part];
    if (times === null) return '–';
    return (
      <>
        <Ago at={times.backedUpAt} />{' '}
        {times.hasFailedVerification && <StateLabel state="down" text={t.failedVerification} />}
      </>
    );
  },
});

const COLUMNS: readonly Column<Site>[] = [
  {
    heading: t.site,
    isProse: true,
    value: ({ title }) => title,
    cell: ({ id, title }) => (
      <Link to="/sites/$siteId/$tab" params={{ siteId: id, tab: 'backups' }}>
        <strong>{title}</strong>
      </Link>
    ),
  },
  partColumn(t.files, 'files'),
  partColumn(t.databases.title, 'databases'),
  { heading: t.verified, cell: ({ status }) => <Ago at={status.backup.files.verifiedAt} /> },
];

const wordsOf = ({ name, tags, spec }: Site): string[] => [name, ...spec.domains, ...tags];

/** The Backups → Sites page. */
export function SitesBackupsPage(): ReactElement {
  const { query, isSearched, partial } = useSiteList(false);
  return (
    <Page {...t.siteBackups}>
      <CoverageWarning />
      <Loaded query={query}>
        {({ items }) =>
          items.length === 0 && !isSearched ? (
            <Nothing title={texts.sites.empty} />
          ) : (
            <ColumnTable
              label={t.siteBackups.title}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              find={texts.sites.filter}
              wordsOf={wordsOf}
              partial={partial}
            />
          )
        }
      </Loaded>
    </Page>
  );
}
