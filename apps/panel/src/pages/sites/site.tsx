import { Card, CardBody, CardTitle, DescriptionList, Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { grantedSite, siteQuery } from '../../api/hosting.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { day } from '../../texts/times.js';
import { ActionButton } from '../../ui/action-button.js';
import { Fact } from '../../ui/fact.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { ObjectPage } from '../../ui/object-page.js';
import type { ShownState } from '../../ui/shown-state.js';
import { space } from '../../ui/space.js';
import { StateLabel } from '../../ui/state-label.js';
import { Usage } from '../../ui/usage.js';
import { CopiesCard } from '../storage/moves/copies-card.js';
import { MoveCard } from '../storage/moves/move-card.js';
import { MoveDialog } from '../storage/moves/move-dialog.js';
import { siteHealth } from './site-health.js';
import { SITE_TABS } from './site-tabs.js';
import { TabContent } from './tab-content.js';
import { SiteTest } from './site-test.js';
import { SiteChangeDialog, type SiteChange } from './site-change.js';
import { TrafficCard } from './logs/traffic-card.js';
import { InstallWordpressButton } from './wordpress/wordpress.js';

type Site = Schemas['SiteView'];
const t = texts.sites;
const SHOWN: Readonly<Record<Schemas['SiteServingState'], ShownState>> = {
  serving: 'up',
  suspended: 'up',
  paused: 'applying',
  waiting: 'applying',
  failed: 'down',
  unknown: 'unknown',
};

function Actions({ site }: { site: Site }): ReactElement {
  const [asked, setAsked] = useState<SiteChange | null>(null);
  const [isMoving, setMoving] = useState(false);
  const isCustomer = useIsCustomer();
  const button = (what: SiteChange, text: string, isDanger = false): ReactElement => (
    <ActionButton
      scope="sites:write"
      {...(what === 'import' || what === 'compare' ? {} : { object: grantedSite(site) })}
      variant="secondary"
      isDanger={isDanger}
      onClick={() => setAsked(what)}
    >
      {text}
    </ActionButton>
  );
  const { state } = site.spec;
  return (
    <>
      {state === 'archived' ? (
        <>
          {button('restore', t.restore)}
          {button('purge', t.purge, true)}
        </>
      ) : (
        <>
          {button('edit', t.edit)}
          {button('certificate', t.upload)}
          {!isCustomer && (
            <>
              {button('import', texts.siteImports.open)}
              {button('compare', texts.siteComparison.open)}
              <InstallWordpressButton site={site} />
              <ActionButton
                scope="sites:write"
                object={grantedSite(site)}
                variant="secondary"
                blocked={site.status.move === null ? null : texts.moves.onItsWay}
                onClick={() => setMoving(true)}
              >
                {texts.moves.move}
              </ActionButton>
            </>
          )}
          {state === 'suspended' ? button('resume', t.resume) : button('suspend', t.suspend)}
          {button('remove', t.remove, true)}
        </>
      )}
      {isMoving && <MoveDialog what={{ sites: [site] }} onClose={() => setMoving(false)} />}
      {asked !== null && <SiteChangeDialog what={asked} site={site} onClose={() => setAsked(null)} />}
    </>
  );
}

function Nodes({ nodes }: { nodes: readonly Schemas['SiteNodeView'][] }): ReactElement {
  return (
    <DescriptionList isCompact isHorizontal isFluid>
      {nodes.map(({ nodeId, name, state, reason }) => (
        <Fact key={nodeId} term={name}>
          <StateLabel state={SHOWN[state]} /> {t.serving[state]} <span className="soft">{reason}</span>
        </Fact>
      ))}
    </DescriptionList>
  );
}

function Settings({ site }: { site: Site }): ReactElement {
  const { name, uid, spec, status } = site;
  const { certificate } = status;
  return (
    <DescriptionList isCompact isHorizontal isFluid>
      <Fact term={t.domains}>{spec.domains.join(', ')}</Fact>
      {spec.account !== null && <Fact term={texts.accounts.siteAccount}>{spec.account}</Fact>}
      <Fact term={t.virtualIp}>{spec.virtualIp}</Fact>
      {status.publicAddresses.join() !== spec.virtualIp && (
        <Fact term={t.publicAddresses}>{status.publicAddresses.join(', ')}</Fact>
      )}
      <Fact term={t.user}>{t.userIs(name, uid)}</Fact>
      <Fact term={t.store}>{spec.store}</Fact>
      {status.forecast !== null && <Fact term={texts.storage.forecast}>{status.forecast.text}</Fact>}
      <Fact term={t.php}>{spec.php ? t.phpOn : t.phpOff}</Fact>
      <Fact term={t.certificate}>
        {certificate === null ? t.noCertificate : t.certificateUntil(certificate.issuer, day(certificate.expiresAt))}
      </Fact>
    </DescriptionList>
  );
}

function Overview({ site }: { site: Site }): ReactElement {
  const { name, title, spec, status } = site;
  const { usedBytes } = status;
  const { state, reason } = siteHealth(site);
  const isCustomer = useIsCustomer();
  const isBroken = state === 'down' || state === 'degraded';
  return (
    <div className="stack">
      <p className="try-now">
        {state === 'off' ? (
          <span className="mark mark-said">
            {status.archivedAt === null ? reason : t.deleted(day(status.archivedAt))}
          </span>
        ) : (
          <StateLabel state={state} />
        )}
        {state !== 'off' && !isBroken && <span className="soft">{reason}</span>}
      </p>
      {isBroken && <Alert isInline component="h2" variant={state === 'down' ? 'danger' : 'warning'} title={reason} />}
      {!isCustomer && <MissingPackages />}
      {usedBytes !== null && spec.quotaBytes > 0 && (
        <Usage
          label={`${t.used}: ${title}`}
          text={t.of(space(usedBytes), space(spec.quotaBytes))}
          usedBytes={usedBytes}
          totalBytes={spec.quotaBytes}
        />
      )}
      <div className="columns">
        {status.move !== null && !isCustomer && <MoveCard site={site} move={status.move} />}
        <Card isCompact>
          <CardTitle component="h2">{t.site}</CardTitle>
          <CardBody>
            <Settings site={site} />
            <p className="soft below">{t.upFiles(`/srv/www/${name}`)}</p>
          </CardBody>
        </Card>
        <Card isCompact>
          <CardTitle component="h2">{t.how}</CardTitle>
          <CardBody>
            <Nodes nodes={status.nodes} />
            {spec.state === 'active' && <SiteTest siteId={site.id} />}
          </CardBody>
        </Card>
        {status.copies.length > 0 && !isCustomer && <CopiesCard site={site} />}
      </div>
      <TrafficCard siteId={site.id} />
    </div>
  );
}

function Content({ site }: { site: Site }): ReactElement {
  const params = useParams({ strict: false });
  const current = SITE_TABS.find((tab) => tab === params.tab);
  return (
    <>
      <nav className="views site-tabs" aria-label={texts.sitePage.sections}>
        <Link to="/sites/$siteId" params={{ siteId: site.id }} activeOptions={{ exact: true }}>
          {texts.sitePage.overview}
        </Link>
        {SITE_TABS.map((tab) => (
          <Link key={tab} to="/sites/$siteId/$tab" params={{ siteId: site.id, tab }}>
            {texts.sitePage.tabs[tab]}
          </Link>
        ))}
      </nav>
      <div className="stack">
        {current === undefined ? <Overview site={site} /> : <TabContent site={site} tab={current} />}
      </div>
    </>
  );
}

/** The page of one site: the nodes that serve it, its disk usage and its settings. */
export function SitePage(): ReactElement {
  const { siteId = '' } = useParams({ strict: false });
  const site = useQuery(siteQuery(siteId));
  return (
    <ObjectPage
      query={site}
      kind="site"
      parent={{ to: '/sites', text: t.title }}
      nameOf={({ title }) => title}
      actions={(present) => <Actions site={present} />}
    >
      {(present) => <Content site={present} />}
    </ObjectPage>
  );
}
