import { Alert, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useHasAccount } from '../../api/accounts.js';
import { answerOf, api } from '../../api/client.js';
import { grantedSite } from '../../api/hosting.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { MailDelivery } from './mail-delivery.js';

const t = texts.mail;

/** What mail clients and the DNS need for a mail domain. */
export function MailSettingsCard({
  site,
  domain,
}: {
  site: Schemas['SiteView'];
  domain: Schemas['MailDomainView'];
}): ReactElement {
  const { id, name, spec, status } = domain;
  const object = grantedSite(site);
  // Among the holders of a grant, only the logins of an account may change mail domains.
  const keyObject = useHasAccount() ? object : { ...object, closedTo: object.closedTo ?? 'grants' };
  const test = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/mail-domains/{id}/examine', { params: { path: { id } } })),
  });
  return (
    <Card isCompact component="section" aria-label={t.settingsOf(name)}>
      <CardTitle component="h2">{t.settingsOf(name)}</CardTitle>
      <CardBody className="stack">
        <p>
          {t.clients(status.hostName)}{' '}
          {status.clientCertificate.state === 'secured'
            ? texts.mailboxes.clientName(`mail.${name}`)
            : spec.acceptsMail && texts.mailboxes.noClientName(`mail.${name}`, status.clientCertificate.reason)}
        </p>
        <p className="soft">{t.recordsHelp}</p>
        <MailDelivery type="mail-domain" id={id} records={status.records} object={object} keyObject={keyObject} />
        {spec.acceptsMail && (
          <div>
            <ActionButton
              scope="sites:write"
              object={object}
              variant="secondary"
              isLoading={test.isPending}
              onClick={() => test.mutate()}
            >
              {t.test}
            </ActionButton>
          </div>
        )}
        {test.error !== null && <ProblemCard error={test.error} />}
        {test.data !== undefined && (
          <Alert
            isInline
            component="p"
            variant={test.data.isDelivered ? 'success' : 'danger'}
            title={test.data.reason}
          />
        )}
      </CardBody>
    </Card>
  );
}
