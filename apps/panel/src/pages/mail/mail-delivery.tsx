import { Alert } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ComponentProps, ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import type { GrantedObject } from '../../api/right.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { StateLabel } from '../../ui/state-label.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';

const { mail: t, dns } = texts;

const SHOWN_STATES = { ok: 'up', warning: 'degraded', problem: 'down', unknown: 'unknown' } as const;

const ROUTES = {
  'mail-domain': { checks: '/api/v1/mail-domains/{id}/checks', rollover: '/api/v1/mail-domains/{id}/dkim-rollover' },
  'mail-service': { checks: '/api/v1/mail-services/{id}/checks', rollover: '/api/v1/mail-services/{id}/dkim-rollover' },
} as const;

const RECORD_COLUMNS: readonly Column<Schemas['MailRecordView']>[] = [
  { heading: dns.name, cell: ({ name }) => name },
  { heading: dns.type, cell: ({ type }) => type },
  { heading: dns.value, isProse: true, cell: ({ value }) => <code className="fingerprint">{value}</code> },
];

const FINDING_COLUMNS: readonly Column<Schemas['DeliveryFindingView']>[] = [
  { heading: t.topic, cell: ({ topic }) => t.topics[topic] },
  { heading: dns.name, cell: ({ name }) => name },
  { heading: t.result, cell: ({ state }) => <StateLabel state={SHOWN_STATES[state]} text={t.results[state]} /> },
  { heading: t.finding, isProse: true, cell: ({ text }) => text },
];

interface MailDeliveryProps extends Pick<ComponentProps<typeof ActionButton>, 'object'> {
  readonly type: keyof typeof ROUTES;
  readonly id: string;
  /** The object whose grants and state decide who may replace the key, if it is not `object`. */
  readonly keyObject?: GrantedObject;
  readonly records: readonly Schemas['MailRecordView'][];
}

/** The DNS records of a mail domain or of the service's host name, their check, and the rollover of the DKIM key. */
export function MailDelivery({ type, id, records, keyObject, ...granted }: MailDeliveryProps): ReactElement {
  const queries = useQueryClient();
  const params = { path: { id } };
  const isRollingOver = records.filter(({ name }) => name.includes('._domainkey.')).length > 1;
  const check = useMutation({ mutationFn: () => answerOf(api.POST(ROUTES[type].checks, { params })) });
  const rollover = useMutation({
    mutationFn: async (step: Schemas['DkimRolloverStep']) =>
      (await answerOf(api.POST(ROUTES[type].rollover, { params, body: { step } }))).hint,
    onSuccess: () => {
      check.reset();
      return queries.invalidateQueries({ queryKey: [type] });
    },
  });
  const error = check.error ?? rollover.error;
  return (
    <>
      <ColumnTable
        label={t.records}
        columns={RECORD_COLUMNS}
        rows={records}
        keyOf={(row) => `${row.name} ${row.type}`}
      />
      <div className="try-now">
        <ActionButton
          scope="sites:write"
          {...granted}
          variant="secondary"
          isLoading={check.isPending}
          onClick={() => check.mutate()}
        >
          {t.check}
        </ActionButton>
        <ActionButton
          scope="sites:write"
          {...(keyObject === undefined ? granted : { object: keyObject })}
          variant="secondary"
          isLoading={rollover.isPending}
          onClick={() => rollover.mutate(isRollingOver ? 'finish' : 'start')}
        >
          {isRollingOver ? t.finishRollover : t.startRollover}
        </ActionButton>
      </div>
      {error !== null && <ProblemCard error={error} />}
      {rollover.data !== undefined && <Alert isInline component="p" variant="info" title={rollover.data} />}
      {check.data !== undefined && (
        <ColumnTable
          label={t.findings}
          columns={FINDING_COLUMNS}
          rows={check.data.findings}
          keyOf={({ topic, name, text }) => `${topic} ${name} ${text}`}
        />
      )}
    </>
  );
}
