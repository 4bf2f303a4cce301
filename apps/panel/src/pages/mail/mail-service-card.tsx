import { ExpandableSection } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { SingleObjectCard } from '../../kinds/single-object-card.js';
import { texts } from '../../texts/index.js';
import { SpareLabel, WorksLabel } from '../../ui/availability.js';
import { LoginBlocks } from './login-blocks.js';
import { MailDelivery } from './mail-delivery.js';

const t = texts.mail;

/** The settings and the state of the mail service, with its DNS records and blocked logins. */
export function MailServiceCard(): ReactElement {
  return (
    <SingleObjectCard<Schemas['MailServiceView']>
      kind={kindOf('mail-service')}
      title={t.service}
      none={t.noService}
      describe={({ spec, status }) => (
        <>
          <WorksLabel state={status.availability.state} /> <SpareLabel availability={status.availability} />{' '}
          {t.summary(spec.hostName, status.publicAddress, status.holder)} {status.reason}
        </>
      )}
      more={({ id, status: { certificate, records } }) => (
        <div className="stack below">
          {certificate.state !== 'secured' && <p className="soft">{t.selfSigned(certificate.reason)}</p>}
          <ExpandableSection toggleText={t.hostRecords}>
            <div className="stack">
              <p className="soft">{t.hostRecordsHelp}</p>
              <MailDelivery type="mail-service" id={id} records={records} />
            </div>
          </ExpandableSection>
          <LoginBlocks serviceId={id} />
        </div>
      )}
    />
  );
}
