import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { SingleObjectCard } from '../../kinds/single-object-card.js';
import { texts } from '../../texts/index.js';
import { MailServiceCard } from '../mail/mail-service-card.js';

const { mailRelay, dns } = texts;

/** The settings that all sites share. */
export function SettingsCards(): ReactElement {
  return (
    <>
      <SingleObjectCard<Schemas['MailRelayView']>
        kind={kindOf('mail-relay')}
        title={mailRelay.title}
        none={mailRelay.none}
        describe={({ spec }) => mailRelay.through(spec.host, spec.port)}
      />
      <SingleObjectCard<Schemas['DnsServiceView']>
        kind={kindOf('dns-service')}
        title={dns.service}
        none={dns.noService}
        describe={({ spec }) => dns.serviceSummary(spec.nameServers, spec.addresses)}
      />
      <MailServiceCard />
    </>
  );
}
