import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { DatabaseCards } from '../databases/database-cards.js';
import { DnsZonesCard } from '../dns/dns-zones-card.js';
import { HttpsCard } from '../https/https-card.js';
import { MailCards } from '../mail/mail-cards.js';
import { ActivityCard } from './activity/activity-cards.js';
import { BackupsCard } from '../backups/backups-card.js';
import { CronJobsCard } from './cron/cron-jobs-card.js';
import { DomainsCard } from './domains-card.js';
import { FilesTab } from './files-tab.js';
import { HtaccessCard } from './htaccess/htaccess-card.js';
import { LogsCard } from './logs/logs-card.js';
import { PageCacheCard } from './php/page-cache-card.js';
import { PhpCard } from './php/php-card.js';
import { WarnIfMissing } from './prerequisites.js';
import { RequestRuleCards, RequestsCard } from './requests/request-cards.js';
import type { SiteTab } from './site-tabs.js';

/** The cards on one tab of a site. */
export function TabContent({ site, tab }: { site: Schemas['SiteView']; tab: SiteTab }): ReactElement {
  const { spec } = site;
  const isArchived = spec.state === 'archived';
  const restoreFirst = <p className="soft">{texts.sitePage.restoreFirst}</p>;
  switch (tab) {
    case 'files':
      return <FilesTab site={site} />;
    case 'databases':
      return (
        <>
          <WarnIfMissing what="database" />
          <DatabaseCards site={site} />
        </>
      );
    case 'mail':
      return (
        <>
          <WarnIfMissing what="mail" />
          <MailCards site={site} />
        </>
      );
    case 'domains':
      return (
        <>
          <div className="columns">
            <DomainsCard site={site} />
            {spec.certificate === null && !isArchived && <HttpsCard site={site} />}
          </div>
          <DnsZonesCard site={site} />
          <RequestsCard site={site} />
          <RequestRuleCards site={site} />
        </>
      );
    case 'php':
      return (
        <>
          <div className="columns">
            <PhpCard site={site} />
            {!isArchived && (spec.php || spec.usesPageCache) && <PageCacheCard site={site} />}
          </div>
          {spec.state === 'active' && <HtaccessCard site={site} />}
        </>
      );
    case 'cron':
      return <CronJobsCard site={site} />;
    case 'backups':
      return isArchived ? restoreFirst : <BackupsCard site={site} />;
    case 'activity':
      return <ActivityCard siteId={site.id} />;
    case 'logs':
      return isArchived ? restoreFirst : <LogsCard siteId={site.id} />;
  }
}
