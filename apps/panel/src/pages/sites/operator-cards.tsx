import { Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { Fact } from '../../ui/fact.js';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import { CopiesCard } from '../storage/moves/copies-card.js';
import { MoveCard } from '../storage/moves/move-card.js';
import { SiteTest } from './site-test.js';
import { InstallWordpressButton } from './wordpress/wordpress.js';

const t = texts.sites;
const SHOWN: Readonly<Record<Schemas['SiteServingState'], ShownState>> = {
  serving: 'up',
  suspended: 'up',
  paused: 'applying',
  waiting: 'applying',
  failed: 'down',
  unknown: 'unknown',
};

/** Where in the cluster a site is stored and served. Its owner does not see these cards. */
export function OperatorCards({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const { name, uid, spec, status } = site;
  return (
    <div className="columns">
      {status.move !== null && <MoveCard site={site} move={status.move} />}
      <Card isCompact>
        <CardTitle component="h2">{texts.sitePage.hosting}</CardTitle>
        <CardBody className="stack">
          <DescriptionList isCompact isHorizontal isFluid>
            <Fact term={t.domains}>{spec.domains.join(', ')}</Fact>
            {spec.account !== null && <Fact term={texts.accounts.siteAccount}>{spec.account}</Fact>}
            <Fact term={t.virtualIp}>{spec.virtualIp}</Fact>
            <Fact term={t.user}>{t.userIs(name, uid)}</Fact>
            <Fact term={t.store}>{spec.store}</Fact>
            {status.forecast !== null && <Fact term={texts.storage.forecast}>{status.forecast.text}</Fact>}
          </DescriptionList>
          {spec.state === 'active' && spec.php && spec.documentRoot === '' && (
            <div>
              <InstallWordpressButton site={site} />
            </div>
          )}
        </CardBody>
      </Card>
      {spec.state !== 'archived' && (
        <Card isCompact>
          <CardTitle component="h2">{t.how}</CardTitle>
          <CardBody>
            <DescriptionList isCompact isHorizontal isFluid>
              {status.nodes.map((node) => (
                <Fact key={node.nodeId} term={node.name}>
                  <StateLabel state={SHOWN[node.state]} text={t.serving[node.state]} />{' '}
                  {SHOWN[node.state] !== 'up' && <span className="soft">{node.reason}</span>}
                </Fact>
              ))}
            </DescriptionList>
            {spec.state === 'active' && <SiteTest siteId={site.id} />}
          </CardBody>
        </Card>
      )}
      {status.copies.length > 0 && <CopiesCard site={site} />}
    </div>
  );
}
