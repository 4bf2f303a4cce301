import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { AllSitesList } from '../../kinds/all-sites-list.js';
import { SingleObjectCard } from '../../kinds/single-object-card.js';
import { WithService } from '../../kinds/with-service.js';
import { texts } from '../../texts/index.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { MissingRoles } from '../../ui/missing-roles.js';
import { Page } from '../../ui/page.js';
import { ZONE_COLUMNS } from './dns-zones-card.js';
import { AvailabilityLabels } from '../../ui/availability.js';

const { clusterPages: t, dns } = texts;

export const DnsZonesPage = (): ReactElement => (
  <Page {...t.zones}>
    <AreaAlarms of={['/dns/name-servers']} />
    <WithService type="dns-service">
      {() => <AllSitesList kind={kindOf('dns-zone')} tab="domains" columns={ZONE_COLUMNS} />}
    </WithService>
  </Page>
);

export const NameServersPage = (): ReactElement => (
  <Page {...t.nameServers}>
    <MissingRoles roles={['dns']} problem={t.needsRoles.dns} />
    <MissingPackages />
    <AreaAlarms of={['/dns/name-servers']} />
    <SingleObjectCard<Schemas['DnsServiceView']>
      kind={kindOf('dns-service')}
      title={dns.service}
      none={dns.noService}
      describe={({ spec, status }) => (
        <>
          <AvailabilityLabels availability={status.availability} />{' '}
          {dns.serviceSummary(spec.nameServers, spec.addresses)}
        </>
      )}
    />
  </Page>
);
