import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { Link } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useOwnAccount } from '../../api/accounts.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { day } from '../../texts/times.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { AvailabilityLabels } from '../../ui/availability.js';
import { Usage } from '../../ui/usage.js';
import { UsageCard } from '../accounts/usage-card.js';
import { RecentActivityCard } from './activity/activity-cards.js';
import { TrafficCard } from './logs/traffic-card.js';
import { OperatorCards } from './operator-cards.js';
import { describeDisk, describePhp, LastBackup, SiteHttps } from './site-facts.js';
import type { SiteTab } from './site-tabs.js';

type Site = Schemas['SiteView'];
const t = texts.sitePage;

function State({ site }: { site: Site }): ReactElement {
  const isCustomer = useIsCustomer();
  const { availability, archivedAt, state, reason } = site.status;
  const offText = archivedAt === null ? texts.sites.resting.suspended : texts.sites.deleted(day(archivedAt));
  return (
    <div className="wrap">
      <AvailabilityLabels availability={availability} offText={offText} hidesSpare={isCustomer} />
      {!isCustomer && state !== 'up' && archivedAt === null && <p className="soft">{reason}</p>}
    </div>
  );
}

function Tile({
  site,
  tab,
  title,
  children,
}: {
  site: Site;
  tab: SiteTab;
  title: string;
  children: ReactNode;
}): ReactElement {
  return (
    <Card isCompact component="section" aria-label={title}>
      <CardTitle component="h2">
        <Link to="/sites/$siteId/$tab" params={{ siteId: site.id, tab }}>
          {title}
        </Link>
      </CardTitle>
      <CardBody>{children}</CardBody>
    </Card>
  );
}

function Tiles({ site }: { site: Site }): ReactElement {
  const { certificate, usedBytes } = site.status;
  const { quotaBytes, php } = site.spec;
  const disk = describeDisk(site) ?? t.unmeasured;
  return (
    <div className="tiles">
      <Tile site={site} tab="domains" title={t.https}>
        <SiteHttps site={site} />
        {certificate !== null && <p className="soft">{t.validUntil(day(certificate.expiresAt))}</p>}
      </Tile>
      <Tile site={site} tab="files" title={t.disk}>
        {usedBytes === null || quotaBytes === 0 ? (
          disk
        ) : (
          <Usage label={texts.sites.used} text={disk} usedBytes={usedBytes} totalBytes={quotaBytes} />
        )}
      </Tile>
      <Tile site={site} tab="backups" title={t.lastBackup}>
        <LastBackup site={site} />
      </Tile>
      <Tile site={site} tab="php" title={texts.sitePhp.version}>
        {php ? describePhp(site) : texts.sites.phpOff}
      </Tile>
    </div>
  );
}

/** The first tab of a site: whether it works, its key figures and its traffic. */
export function SiteOverview({ site }: { site: Site }): ReactElement {
  const isCustomer = useIsCustomer();
  const account = useOwnAccount();
  return (
    <>
      <State site={site} />
      {!isCustomer && <MissingPackages />}
      <Tiles site={site} />
      {account !== undefined && <UsageCard account={account} omitsState />}
      {!isCustomer && <OperatorCards site={site} />}
      <TrafficCard siteId={site.id} />
      <RecentActivityCard siteId={site.id} />
    </>
  );
}
