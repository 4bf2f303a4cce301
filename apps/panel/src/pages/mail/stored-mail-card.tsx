import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { grantedSite, siteToExamine } from '../../api/hosting.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { space } from '../../ui/space.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { FetchMailDialog } from './fetch-mail-dialog.js';

type Usage = Schemas['MailboxUsageView'];

const t = texts.mailboxes;

const COLUMNS: readonly Column<Usage>[] = [
  { heading: t.mailbox, isProse: true, value: ({ address }) => address },
  { heading: t.generation, value: ({ generation }) => generation },
  { heading: t.messages, value: ({ messageCount }) => messageCount },
  { heading: t.size, value: ({ usedBytes }) => usedBytes, cell: ({ usedBytes }) => space(usedBytes) },
  {
    heading: t.quota,
    cell: ({ quotaMegabytes: quota }) =>
      quota === null ? t.deleted : quota === 0 ? t.noQuota : space(quota * 2 ** 20),
  },
];

/** Measures the mailboxes of a site on request, erases what deleted ones have left, and fetches mail from elsewhere. */
export function StoredMailCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const params = { path: { id: site.id } };
  const [erased, setErased] = useState<Pick<Usage, 'address' | 'generation'> | null>(null);
  const [isFetching, setFetching] = useState(false);
  const { trackOperation } = useToasts();
  const usage = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/stored-mail/examine', { params })),
  });
  const owner = { scope: 'sites:write', object: grantedSite(site) } as const;
  return (
    <Card isCompact component="section" aria-label={t.stored}>
      <CardTitle component="h2">{t.stored}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{t.aboutStored}</p>
        <div className="try-now">
          <ActionButton
            scope="sites:write"
            object={siteToExamine(site)}
            variant="secondary"
            isLoading={usage.isPending}
            onClick={() => usage.mutate()}
          >
            {t.measure}
          </ActionButton>
          <ActionButton scope="sites:write" variant="secondary" onClick={() => setFetching(true)}>
            {t.fetch}
          </ActionButton>
        </div>
        {usage.error !== null && <ProblemCard error={usage.error} />}
        {usage.data !== undefined && (
          <ColumnTable<Usage>
            label={t.sizes}
            columns={COLUMNS}
            rows={usage.data.mailboxes}
            keyOf={({ address, generation }) => `${address} ${generation}`}
            buttons={({ address, generation, quotaMegabytes }) =>
              quotaMegabytes === null && (
                <ActionButton
                  {...owner}
                  variant="link"
                  size="sm"
                  aria-label={t.eraseOne(address, generation)}
                  onClick={() => setErased({ address, generation })}
                >
                  {t.erase}
                </ActionButton>
              )
            }
          />
        )}
        {erased !== null && (
          <ConfirmDialog
            title={`${t.eraseOne(erased.address, erased.generation)}?`}
            submit={t.erase}
            isDanger
            impact={<p>{t.eraseWhy}</p>}
            send={() => answerOf(api.POST('/api/v1/sites/{id}/stored-mail/erase', { params, body: erased }))}
            onDone={({ operation }) => {
              trackOperation(operation);
              usage.reset();
            }}
            onClose={() => setErased(null)}
          />
        )}
        {isFetching && <FetchMailDialog site={site} onClose={() => setFetching(false)} />}
      </CardBody>
    </Card>
  );
}
