import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { useHasAccount } from '../../api/accounts.js';
import { answerOf, api } from '../../api/client.js';
import { useMay } from '../../api/session.js';
import { SiteObjectsCard } from '../../kinds/site-objects-card.js';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import type { Column } from '../../ui/table/columns.js';
import { STATE_COLUMN } from '../../ui/table/state-column.js';
import { WebmailButton } from '../web-tools/tool-buttons.js';
import { ClientSettingsDialog } from './client-settings-dialog.js';
import { AddressForm, MailDomainForm } from './mail-forms.js';
import { MailSettingsCard } from './mail-settings-card.js';
import { StoredMailCard } from './stored-mail-card.js';

type Domain = Schemas['MailDomainView'];
type Mailbox = Schemas['MailboxView'];
type Forwarder = Schemas['MailForwarderView'];

const t = texts.mail;
const POLL_MS = 5000;

const MAILBOX_COLUMNS: readonly Column<Mailbox>[] = [
  { heading: t.away, cell: ({ spec }) => (spec.replyText === '' ? texts.kinds.no : texts.kinds.yes) },
  STATE_COLUMN,
];

function Cards({ site, domains }: { site: Schemas['SiteView']; domains: readonly Domain[] }): ReactElement {
  const [openedId, setOpenedId] = useState<string | null>(null);
  const [connected, setConnected] = useState<string | null>(null);
  const hasAccount = useHasAccount();
  const mayAddDomains = useMay('sites:write') || hasAccount;
  const opened = domains.find(({ id }) => id === openedId);
  const addable = site.spec.domains.filter(
    (domain) => mayAddDomains && !domain.startsWith('*') && !domains.some(({ name }) => name === domain),
  );
  const form = { siteId: site.id, domains, addable };
  return (
    <>
      {domains.length + addable.length > 0 && (
        <>
          <SiteObjectsCard<Mailbox>
            kind={kindOf('mailbox')}
            site={site}
            about={t.aboutMailboxes}
            moreColumns={MAILBOX_COLUMNS}
            moreButtons={({ name }) => (
              <>
                <WebmailButton address={name} />
                <Button
                  variant="link"
                  size="sm"
                  aria-label={texts.mailAddresses.connectTo(name)}
                  onClick={() => setConnected(name)}
                >
                  {texts.mailAddresses.connect}
                </Button>
              </>
            )}
            form={(present, onClose) => <AddressForm {...form} type="mailbox" present={present} onClose={onClose} />}
          />
          <SiteObjectsCard<Forwarder>
            kind={kindOf('mail-forwarder')}
            site={site}
            about={t.aboutForwarders}
            moreColumns={[STATE_COLUMN]}
            form={(present, onClose) => (
              <AddressForm {...form} type="mail-forwarder" present={present} onClose={onClose} />
            )}
          />
        </>
      )}
      <SiteObjectsCard<Domain>
        kind={kindOf('mail-domain')}
        site={site}
        about={mayAddDomains ? t.aboutDomains : domains.length === 0 ? t.askForDomain : t.askForMoreDomains}
        isForOperators={!hasAccount}
        moreColumns={[STATE_COLUMN]}
        moreButtons={({ id, name }) => (
          <Button
            variant="link"
            size="sm"
            aria-label={t.settingsOf(name)}
            aria-expanded={id === openedId}
            onClick={() => setOpenedId(id === openedId ? null : id)}
          >
            {t.settings}
          </Button>
        )}
        form={(present, onClose) => <MailDomainForm {...form} present={present} onClose={onClose} />}
      />
      {opened !== undefined && <MailSettingsCard key={opened.id} site={site} domain={opened} />}
      {domains.length > 0 && site.spec.state !== 'archived' && <StoredMailCard site={site} />}
      {connected !== null && (
        <ClientSettingsDialog address={connected} domains={domains} onClose={() => setConnected(null)} />
      )}
    </>
  );
}

/** The mailboxes, forwarders and mail domains of a site. */
export function MailCards({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const domains = useQuery({
    queryKey: ['mail-domain', 'all', site.id],
    queryFn: () => answerOf(api.GET('/api/v1/mail-domains', { params: { query: { site: site.id, limit: 100 } } })),
    refetchInterval: POLL_MS,
  });
  return <Loaded query={domains}>{({ items }) => <Cards site={site} domains={items} />}</Loaded>;
}
