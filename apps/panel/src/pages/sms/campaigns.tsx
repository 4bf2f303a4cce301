import { BullhornIcon } from '@patternfly/react-icons';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { timeColumn } from '../../ui/table/common-columns.js';
import { CampaignDialog } from './campaign-dialog.js';

type Campaign = Schemas['SmsCampaignView'];
const t = texts.smsCampaigns;
const POLL_MS = 5000;

const describeStates = ({ states }: Campaign): string =>
  Object.entries(texts.sms.states)
    .flatMap(([state, name]) => (states[state] === undefined ? [] : `${name}: ${states[state].toLocaleString()}`))
    .join(', ');

export function SmsCampaignsPage(): ReactElement {
  const [isAdding, setAdding] = useState(false);
  const [cancelledId, setCancelledId] = useState<string | null>(null);
  const campaigns = usePaged(
    ['sms', 'campaigns'],
    (query) => answerOf(api.GET('/api/v1/sms/campaigns', { params: { query } })),
    { refetchInterval: POLL_MS },
  );
  const rows = campaigns.data?.items ?? [];
  const close = (): void => {
    setAdding(false);
    setCancelledId(null);
    void campaigns.refetch();
  };
  const columns: Column<Campaign>[] = [
    timeColumn(t.start, ({ sendAt }) => sendAt),
    { heading: texts.smsMessages.text, isProse: true, cell: ({ text }) => text },
    { heading: t.by, value: ({ createdBy }) => createdBy },
    {
      heading: t.progress,
      isProse: true,
      cell: (campaign) => (
        <div>
          {describeStates(campaign)}{' '}
          {'queued' in campaign.states && (
            <ActionButton scope="sms:write" variant="link" size="sm" onClick={() => setCancelledId(campaign.id)}>
              {t.stop}
            </ActionButton>
          )}
        </div>
      ),
    },
  ];
  return (
    <Page
      title={t.title}
      about={t.about}
      actions={
        <ActionButton scope="sms:write" onClick={() => setAdding(true)}>
          {t.add}
        </ActionButton>
      }
    >
      <Loaded query={campaigns}>
        {() =>
          rows.length === 0 ? (
            <Nothing title={t.empty} icon={BullhornIcon}>
              {t.emptyWhy}
            </Nothing>
          ) : (
            <ColumnTable label={t.title} columns={columns} rows={rows} keyOf={({ id }) => id} older={campaigns} />
          )
        }
      </Loaded>
      {isAdding && <CampaignDialog onClose={close} />}
      {cancelledId !== null && (
        <FormDialog
          title={t.stopTitle}
          about={t.stopWhy}
          submit={t.stop}
          size="small"
          isDanger
          send={() =>
            answerOf(api.POST('/api/v1/sms/campaigns/{id}/cancel', { params: { path: { id: cancelledId } } }))
          }
          onClose={close}
        />
      )}
    </Page>
  );
}
