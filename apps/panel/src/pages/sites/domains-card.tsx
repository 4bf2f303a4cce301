import { Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { grantedSite } from '../../api/hosting.js';
import { texts } from '../../texts/index.js';
import { day } from '../../texts/times.js';
import { ActionButton } from '../../ui/action-button.js';
import { Fact } from '../../ui/fact.js';
import { ProveDomainDialog } from './domain-ownership.js';
import { SiteChangeDialog, type SiteChange } from './site-change.js';

const t = texts.sites;

/** The domains of a site, where their DNS records must point, and the certificate that they use. */
export function DomainsCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const [asked, setAsked] = useState<SiteChange | 'proof' | null>(null);
  const { certificate, publicAddresses, unprovenDomains } = site.status;
  const button = { scope: 'sites:write', object: grantedSite(site), variant: 'secondary' } as const;
  return (
    <Card isCompact component="section" aria-label={t.domains}>
      <CardTitle component="h2">{t.domains}</CardTitle>
      <CardBody className="stack">
        <p className="wrap">{site.spec.domains.join(', ')}</p>
        <DescriptionList isCompact isHorizontal isFluid>
          {unprovenDomains.length > 0 && <Fact term={texts.sitePage.unproven}>{unprovenDomains.join(', ')}</Fact>}
          <Fact term={t.publicAddresses}>{publicAddresses.join(', ')}</Fact>
          <Fact term={t.certificate}>
            {certificate === null
              ? t.noCertificate
              : t.certificateUntil(certificate.issuer, day(certificate.expiresAt))}
          </Fact>
        </DescriptionList>
        {site.spec.state !== 'archived' && (
          <div className="page-actions">
            <ActionButton {...button} onClick={() => setAsked('edit')}>
              {texts.sitePage.changeDomains}
            </ActionButton>
            <ActionButton {...button} onClick={() => setAsked('certificate')}>
              {t.upload}
            </ActionButton>
            {unprovenDomains.length > 0 && (
              <ActionButton {...button} onClick={() => setAsked('proof')}>
                {texts.sitePage.prove}
              </ActionButton>
            )}
          </div>
        )}
        {asked === 'proof' && <ProveDomainDialog site={site} onClose={() => setAsked(null)} />}
        {asked !== null && asked !== 'proof' && (
          <SiteChangeDialog what={asked} site={site} onClose={() => setAsked(null)} />
        )}
      </CardBody>
    </Card>
  );
}
