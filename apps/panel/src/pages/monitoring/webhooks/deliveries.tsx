import { Button, Label } from '@patternfly/react-core';
import { BanIcon, CheckCircleIcon, ExclamationCircleIcon, OutlinedClockIcon } from '@patternfly/react-icons';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useMay } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { agoColumn } from '../../../ui/table/common-columns.js';

type Delivery = Schemas['DeliveryView'];
const t = texts.webhooks;
const LABEL_STYLES = {
  pending: { status: 'info', icon: <OutlinedClockIcon /> },
  delivered: { status: 'success', icon: <CheckCircleIcon /> },
  failed: { status: 'danger', icon: <ExclamationCircleIcon /> },
  cancelled: { status: 'warning', icon: <BanIcon /> },
} as const;

function LastAttempt({ attempts }: Delivery): ReactElement {
  const last = attempts.at(-1);
  return (
    <>
      {t.tries(attempts.length)}
      {last !== undefined && (
        <span className="soft">
          {' '}
          – {t.attempt(last.status, last.milliseconds)} {last.error}
        </span>
      )}
    </>
  );
}

const COLUMNS: readonly Column<Delivery>[] = [
  {
    heading: texts.common.state,
    value: ({ state }) => state,
    cell: (delivery) => (
      <Label isCompact variant="outline" {...LABEL_STYLES[delivery.state]}>
        {t.states[delivery.state]}
      </Label>
    ),
  },
  { heading: t.types, value: ({ type }) => type },
  agoColumn(texts.events.at, ({ createdAt }) => createdAt),
  { heading: t.deliveries, isProse: true, cell: (delivery) => <LastAttempt {...delivery} /> },
];

/** Lists a webhook's recent deliveries and their responses, each with a button to send it again. */
export function Deliveries({ webhookId }: { webhookId: string }): ReactElement {
  const queries = useQueryClient();
  const mayWrite = useMay('webhooks:write');
  const key = ['webhooks', webhookId, 'deliveries'];
  const deliveries = useQuery({
    queryKey: key,
    queryFn: () => {
      const params = { path: { id: webhookId }, query: { limit: 20 } };
      return answerOf(api.GET('/api/v1/webhooks/{id}/deliveries', { params }));
    },
    refetchInterval: 3_000,
  });
  const replay = useMutation({
    mutationFn: (deliveryId: string) => {
      const params = { path: { id: webhookId, deliveryId } };
      return answerOf(api.POST('/api/v1/webhooks/{id}/deliveries/{deliveryId}/replay', { params }));
    },
    onSuccess: () => queries.invalidateQueries({ queryKey: key }),
  });
  return (
    <>
      {replay.error !== null && <ProblemCard error={replay.error} />}
      <Loaded query={deliveries}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="soft">{t.noDelivery}</p>
          ) : (
            <ColumnTable
              label={t.deliveries}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              buttons={(delivery) =>
                delivery.state !== 'pending' && (
                  <Button
                    size="sm"
                    variant="link"
                    isAriaDisabled={!mayWrite}
                    onClick={() => replay.mutate(delivery.id)}
                  >
                    {t.replay}
                  </Button>
                )
              }
            />
          )
        }
      </Loaded>
    </>
  );
}
