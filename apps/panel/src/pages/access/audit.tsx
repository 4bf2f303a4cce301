import { Alert, Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { useMay } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { useUrlParameter } from '../../ui/url-parameter.js';
import { Closed } from '../../ui/closed.js';
import { Loaded, Page } from '../../ui/page.js';
import { useDebounced } from '../../ui/debounced.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { timeColumn } from '../../ui/table/common-columns.js';
import { SearchField } from '../../ui/table/search-field.js';

const t = texts.audit;
const PAUSE_MS = 300;

const COLUMNS: readonly Column<Schemas['AuditView']>[] = [
  timeColumn(texts.events.at, ({ at }) => at),
  {
    heading: t.who,
    value: ({ actor }) => actor.userName,
    cell: ({ actor }) => (
      <>
        {actor.userName} {actor.tokenName !== null && <span className="soft">({actor.tokenName})</span>}
      </>
    ),
  },
  { heading: t.action, isProse: true, value: ({ action }) => action },
  { heading: texts.events.subject, value: ({ subjectName }) => subjectName },
  { heading: t.from, value: ({ remoteAddress }) => remoteAddress },
  { heading: t.result, value: ({ result }) => result },
];

function Audit(): ReactElement {
  const [find, setFind] = useUrlParameter('find');
  const [user, setUser] = useUrlParameter('user');
  const q = useDebounced(find.trim(), PAUSE_MS);
  const userName = useDebounced(user.trim(), PAUSE_MS);
  const wanted = { ...(q === '' ? {} : { q }), ...(userName === '' ? {} : { userName }) };
  const entries = usePaged(['audit', wanted], (page) =>
    answerOf(api.GET('/api/v1/audit', { params: { query: { ...page, ...wanted } } })),
  );
  const verify = useMutation({ mutationFn: () => answerOf(api.GET('/api/v1/audit/verification')) });
  const actions = (
    <>
      <Button variant="secondary" isLoading={verify.isPending} onClick={() => verify.mutate()}>
        {t.verify}
      </Button>
      <Button variant="secondary" component="a" href="/api/v1/audit/export" download="audit.ndjson">
        {t.export}
      </Button>
    </>
  );
  return (
    <Page title={t.title} about={t.about} actions={actions}>
      {verify.data !== undefined && (
        <Alert
          isInline
          variant={verify.data.isIntact ? 'success' : 'danger'}
          title={verify.data.isIntact ? t.intact(verify.data.entries) : t.broken(verify.data.firstBroken ?? 0)}
        />
      )}
      <div className="toolbar" role="group" aria-label={texts.events.filters}>
        <SearchField label={t.find} value={find} onChange={setFind} />
        <SearchField label={t.findUser} value={user} onChange={setUser} />
      </div>
      <Loaded query={entries}>
        {({ items }) => (
          <ColumnTable
            label={t.title}
            columns={COLUMNS}
            rows={items}
            keyOf={({ id }) => id}
            prefix="rows-"
            older={entries}
          />
        )}
      </Loaded>
    </Page>
  );
}

export function AuditPage(): ReactElement {
  if (useMay('audit:read')) return <Audit />;
  return (
    <Page title={t.title}>
      <Closed scope="audit:read" about={t.about} />
    </Page>
  );
}
