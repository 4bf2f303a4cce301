import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { useMay } from '../../api/session.js';
import { AllSitesList } from '../../kinds/all-sites-list.js';
import { SingleObjectCard } from '../../kinds/single-object-card.js';
import { WithService } from '../../kinds/with-service.js';
import { texts } from '../../texts/index.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { MissingRoles } from '../../ui/missing-roles.js';
import { Nothing, Page } from '../../ui/page.js';
import type { Column } from '../../ui/table/columns.js';
import { STATE_COLUMN } from '../../ui/table/state-column.js';
import { WebToolCard } from '../web-tools/tool-card.js';
import { MailQueue } from './mail-queue.js';
import { MailServiceCard } from './mail-service-card.js';
import { MailTrace } from './mail-trace.js';

const { clusterPages: t, mailRelay } = texts;

const DOMAIN_COLUMNS: readonly Column<Schemas['MailDomainView']>[] = [
  { heading: t.receives, cell: ({ spec }) => (spec.acceptsMail ? texts.kinds.yes : texts.kinds.no) },
  STATE_COLUMN,
];

export const MailDomainsPage = (): ReactElement => (
  <Page {...t.mailDomains}>
    <AreaAlarms of={['/mail/service']} />
    <WithService type="mail-service">
      {() => <AllSitesList kind={kindOf('mail-domain')} tab="mail" columns={DOMAIN_COLUMNS} />}
    </WithService>
  </Page>
);

export const MailboxesPage = (): ReactElement => (
  <Page {...t.mailboxes}>
    <WithService type="mail-service">
      {() => <AllSitesList<Schemas['MailboxView']> kind={kindOf('mailbox')} tab="mail" columns={[STATE_COLUMN]} />}
    </WithService>
  </Page>
);

/** The queue and the logs name senders and recipients, so the API refuses them to viewers. */
function ForOperators({ children }: { children: (serviceId: string) => ReactElement }): ReactElement {
  if (!useMay('sites:write')) return <Nothing title={texts.common.forOperators} />;
  return <WithService type="mail-service">{(id) => <div className="stack">{children(id)}</div>}</WithService>;
}

export const MailQueuePage = (): ReactElement => (
  <Page {...t.mailQueue}>
    <ForOperators>{(id) => <MailQueue serviceId={id} />}</ForOperators>
  </Page>
);

export const MailTracePage = (): ReactElement => (
  <Page {...t.mailTrace}>
    <ForOperators>{(id) => <MailTrace serviceId={id} />}</ForOperators>
  </Page>
);

export const MailServicePage = (): ReactElement => (
  <Page {...t.mailService}>
    <MissingRoles roles={['mail', 'app-server']} problem={t.needsRoles.mail} />
    <MissingPackages />
    <AreaAlarms of={['/mail/service']} />
    <MailServiceCard />
    <WebToolCard tool="webmail" />
    <SingleObjectCard<Schemas['MailRelayView']>
      kind={kindOf('mail-relay')}
      title={mailRelay.title}
      none={mailRelay.none}
      describe={({ spec }) => mailRelay.through(spec.host, spec.port)}
    />
  </Page>
);
