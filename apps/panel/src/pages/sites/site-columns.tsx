import { Link } from '@tanstack/react-router';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';
import { spareColumn, worksColumn } from '../../ui/table/availability-columns.js';
import { describeDisk, describePhp, findLastBackup, judgeHttps, LastBackup, SiteHttps } from './site-facts.js';

type Site = Schemas['SiteView'];
const t = texts.sitePage;
const HTTPS_WORST_FIRST = ['expired', 'failing', 'waiting', 'partial', 'off', 'secured'];

const buildColumns = (isForOperators: boolean): readonly Column<Site>[] => [
  {
    heading: texts.sites.site,
    isProse: true,
    value: ({ title }) => title,
    cell: ({ id, title, spec, status }) => (
      <>
        <Link to="/sites/$siteId" params={{ siteId: id }}>
          <strong>{title}</strong>
        </Link>
        {spec.domains.length > 1 && <span className="soft"> +{spec.domains.length - 1}</span>}
        {isForOperators && status.move !== null && (
          <span className="soft"> {texts.moves.movesTo(status.move.store)}</span>
        )}
      </>
    ),
  },
  worksColumn<Site>(({ spec }) => (spec.state === 'active' ? undefined : texts.sites.resting[spec.state])),
  ...(isForOperators ? [spareColumn<Site>()] : []),
  {
    heading: t.https,
    value: (site) => HTTPS_WORST_FIRST.indexOf(judgeHttps(site)),
    cell: (site) => <SiteHttps site={site} />,
  },
  ...(isForOperators ? [{ heading: t.owner, value: ({ spec }: Site) => spec.account ?? '' }] : []),
  { heading: texts.sites.php, value: describePhp },
  {
    heading: t.disk,
    value: ({ status }) => status.usedBytes ?? -1,
    cell: (site) => (
      <>
        {describeDisk(site)}
        {site.status.forecast !== null && <span className="soft"> {site.status.forecast.text}</span>}
      </>
    ),
  },
  {
    heading: t.lastBackup,
    value: (site) => new Date(findLastBackup(site) ?? 0).getTime(),
    cell: (site) => <LastBackup site={site} />,
  },
];

export const OPERATOR_COLUMNS = buildColumns(true);
export const OWNER_COLUMNS = buildColumns(false);
