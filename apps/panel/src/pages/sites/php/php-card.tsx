import { Alert, Card, CardBody, CardTitle, DescriptionList, Flex } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { SITE_SETTINGS } from '#libs/kinds';
import { grantedSite } from '../../../api/hosting.js';
import { useIsCustomer } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { exactly } from '../../../texts/times.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Fact } from '../../../ui/fact.js';
import { useCacheAction } from './cache-action.js';
import { LIMIT_NAMES, LimitsDialog, PhpDialog, SETTING_NAMES } from './php-dialogs.js';

type Site = Schemas['SiteView'];
const t = texts.sitePhp;

function NodeNotice({
  title,
  nodes,
}: {
  title: string;
  nodes: Schemas['UnenforcedLimitsView'][];
}): ReactElement | null {
  if (useIsCustomer() || nodes.length === 0) return null;
  return (
    <Alert isInline isPlain component="h3" variant="info" title={title}>
      {nodes.map(({ node, reason }) => (
        <p key={node}>{`${node}: ${reason}`}</p>
      ))}
    </Alert>
  );
}

function Notices({ limitHits, unenforcedOn, unsandboxedOn }: Schemas['SitePhpStatusView']): ReactElement {
  const isCustomer = useIsCustomer();
  const newest = LIMIT_NAMES.flatMap((name) => limitHits.find(({ limit }) => limit === name) ?? []);
  return (
    <>
      {newest.map(({ limit, node, at }) => (
        <Alert key={limit} isInline isPlain component="h3" variant="warning" title={t.reached[limit]}>
          {isCustomer ? exactly(at) : t.reachedAt(node, exactly(at))}
        </Alert>
      ))}
      <NodeNotice title={t.unenforced} nodes={unenforcedOn} />
      <NodeNotice title={t.unsandboxed} nodes={unsandboxedOn} />
    </>
  );
}

function Facts({
  name,
  spec: { php, documentRoot, phpSettings, cachesLinks, limits, allowsDirectSmtp },
  status,
}: Site): ReactElement {
  return (
    <DescriptionList isCompact isHorizontal isFluid>
      <Fact term={SITE_SETTINGS.documentRoot.label}>{`/srv/www/${name}/html/${documentRoot}`}</Fact>
      {php && <Fact term={t.version}>{phpSettings.version ?? t.newest}</Fact>}
      {SETTING_NAMES.filter((setting) => php && setting in phpSettings).map((setting) => (
        <Fact key={setting} term={t.settings[setting]}>
          {phpSettings[setting]}
        </Fact>
      ))}
      {php && phpSettings.displayErrors === true && <Fact term={t.displayErrors}>{t.shown}</Fact>}
      {php && <Fact term={t.links}>{cachesLinks ? t.linksCached : t.linksFollowed}</Fact>}
      {php && status.php.restartedAt !== null && <Fact term={t.restartedAt}>{exactly(status.php.restartedAt)}</Fact>}
      {LIMIT_NAMES.map((limit) => (
        <Fact key={limit} term={t.limits[limit]}>
          {(limit === 'cpuPercent' || limit === 'databaseMegabytes') && limits[limit] === 0 ? t.noLimit : limits[limit]}
        </Fact>
      ))}
      {allowsDirectSmtp && <Fact term={SITE_SETTINGS.allowsDirectSmtp.label}>{t.notLimited}</Fact>}
    </DescriptionList>
  );
}

/** Shows how a site's PHP runs, and which of its limits the site has reached. */
export function PhpCard({ site }: { site: Site }): ReactElement {
  const [open, setOpen] = useState<'php' | 'limits' | null>(null);
  const close = (): void => setOpen(null);
  const restart = useCacheAction(site, 'restart-php', t.restart);
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <Notices {...site.status.php} />
        <Facts {...site} />
        {site.spec.state !== 'archived' && (
          <Flex gap={{ default: 'gapSm' }}>
            <ActionButton
              scope="sites:write"
              object={grantedSite(site)}
              variant="secondary"
              onClick={() => setOpen('php')}
            >
              {t.change}
            </ActionButton>
            <ActionButton scope="sites:write" variant="secondary" onClick={() => setOpen('limits')}>
              {t.changeLimits}
            </ActionButton>
            {site.spec.php && restart.button}
          </Flex>
        )}
        {restart.problem}
      </CardBody>
      {open === 'php' && <PhpDialog site={site} onClose={close} />}
      {open === 'limits' && <LimitsDialog site={site} onClose={close} />}
    </Card>
  );
}
