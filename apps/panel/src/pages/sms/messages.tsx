import { ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { useUrlChoice } from '../../ui/url-parameter.js';
import { Page } from '../../ui/page.js';
import { ReceivedMessages } from './received-messages.js';
import { SendDialog } from './send-dialog.js';
import { SentMessages } from './sent-messages.js';
import { UnmatchedReceipts } from './unmatched-receipts.js';

const t = texts.smsMessages;

/** The SMS → Messages page. */
export function SmsMessagesPage(): ReactElement {
  const [chosen, setView] = useUrlChoice('list', ['sent', 'received', 'receipts']);
  const view = chosen ?? 'sent';
  const [isSending, setSending] = useState(false);
  const send = (
    <ActionButton scope="sms:write" onClick={() => setSending(true)}>
      {t.send}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={send}>
      <ToggleGroup aria-label={t.views} className="page-tabs">
        {(['sent', 'received', 'receipts'] as const).map((one) => (
          <ToggleGroupItem key={one} text={t[one]} isSelected={view === one} onChange={() => setView(one)} />
        ))}
      </ToggleGroup>
      {view === 'sent' && <SentMessages />}
      {view === 'received' && <ReceivedMessages />}
      {view === 'receipts' && <UnmatchedReceipts />}
      {isSending && <SendDialog onClose={() => setSending(false)} />}
    </Page>
  );
}
