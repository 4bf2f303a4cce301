import { Button, Label } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { problemFrom } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { Loaded, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import { agoColumn, timeColumn } from '../../../ui/table/common-columns.js';
import { describeUserAgent } from './program.js';

const t = texts.sessions;

/** Lists the user's sessions, with a button to end each one except the current session. */
export function SessionsTable(): ReactElement {
  const queries = useQueryClient();
  const sessions = useQuery({ queryKey: ['sessions'], queryFn: () => answerOf(api.GET('/api/v1/sessions')) });
  const end = useMutation({
    mutationFn: async (id: string) => {
      const { response, error } = await api.DELETE('/api/v1/sessions/{id}', { params: { path: { id } } });
      if (!response.ok) throw problemFrom(response.status, error);
    },
    onSuccess: () => queries.invalidateQueries({ queryKey: ['sessions'] }),
  });
  return (
    <>
      {end.error !== null && <ProblemCard error={end.error} />}
      <Loaded query={sessions}>
        {({ items }) => (
          <ColumnTable<(typeof items)[number]>
            label={t.title}
            columns={[
              {
                heading: t.browser,
                isProse: true,
                value: ({ userAgent }) => describeUserAgent(userAgent),
                cell: ({ userAgent, isCurrent }) => (
                  <>
                    <span title={userAgent}>{describeUserAgent(userAgent)}</span>{' '}
                    {isCurrent && <Label isCompact>{t.current}</Label>}
                  </>
                ),
              },
              { heading: t.from, value: ({ remoteAddress }) => remoteAddress },
              agoColumn(t.used, ({ lastUsedAt }) => lastUsedAt),
              timeColumn(t.ends, ({ idleUntil }) => idleUntil),
            ]}
            rows={items}
            keyOf={({ id }) => id}
            buttons={({ id, isCurrent }) =>
              !isCurrent && (
                <Button size="sm" variant="secondary" onClick={() => end.mutate(id)}>
                  {t.end}
                </Button>
              )
            }
          />
        )}
      </Loaded>
    </>
  );
}

export function SessionsPage(): ReactElement {
  return (
    <Page title={t.title} about={t.about}>
      <SessionsTable />
    </Page>
  );
}
