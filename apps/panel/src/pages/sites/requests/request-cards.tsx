import { Card, CardBody, CardTitle, DescriptionList, Flex } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { grantedSite } from '../../../api/hosting.js';
import { SiteObjectsCard } from '../../../kinds/site-objects-card.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Fact } from '../../../ui/fact.js';
import { describeFallback, fallbackOf, PAGE_NAMES, RequestsDialog } from './requests-dialog.js';

type Site = Schemas['SiteView'];
const t = texts.siteRequests;

/** Shows the canonical host, the index order, the fallback and the error pages of a site. */
export function RequestsCard({ site }: { site: Site }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const settings = site.spec.requestSettings;
  const fallback = fallbackOf(settings.fallbackPage);
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <DescriptionList isCompact isHorizontal isFluid>
          <Fact term={t.canonicalHost}>{settings.canonicalHost ?? t.noCanonicalHost}</Fact>
          <Fact term={t.indexOrder}>{t.indexOrders[settings.indexOrder ?? 'html-first']}</Fact>
          <Fact term={t.fallback}>
            {fallback === 'page' ? t.goTo(settings.fallbackPage ?? '') : describeFallback(fallback, site)}
          </Fact>
          {PAGE_NAMES.filter((name) => typeof settings[name] === 'string').map((name) => (
            <Fact key={name} term={t.pages[name]}>
              {settings[name]}
            </Fact>
          ))}
        </DescriptionList>
        {site.spec.state !== 'archived' && (
          <Flex>
            <ActionButton
              scope="sites:write"
              object={grantedSite(site)}
              variant="secondary"
              onClick={() => setOpen(true)}
            >
              {t.change}
            </ActionButton>
          </Flex>
        )}
      </CardBody>
      {isOpen && <RequestsDialog site={site} onClose={() => setOpen(false)} />}
    </Card>
  );
}

/** The redirects and protected directories on the page of a site. */
export function RequestRuleCards({ site }: { site: Site }): ReactElement {
  return (
    <>
      <SiteObjectsCard kind={kindOf('redirect')} site={site} about={t.aboutRedirects} />
      <SiteObjectsCard kind={kindOf('protected-directory')} site={site} about={t.aboutDirectories} />
    </>
  );
}
