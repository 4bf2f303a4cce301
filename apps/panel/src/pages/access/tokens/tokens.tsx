import {
  Button,
  CodeBlock,
  CodeBlockCode,
  FormGroup,
  Label,
  LabelGroup,
  ToggleGroup,
  ToggleGroupItem,
} from '@patternfly/react-core';
import { CheckCircleIcon, KeyIcon, OutlinedClockIcon } from '@patternfly/react-icons';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { problemFrom, type Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { allOf } from '../../../api/pages.js';
import { useMay } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { exactly } from '../../../texts/times.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { SecretDialog } from '../../../ui/secret/secret-dialog.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { agoColumn } from '../../../ui/table/common-columns.js';
import { ExactTime } from '../../../ui/time.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { AddToken, type NewToken } from './token-form.js';

type Token = Schemas['TokenView'];
const t = texts.tokens;

function RevokeToken({ token, onClose }: { token: Token; onClose: () => void }): ReactElement {
  const queries = useQueryClient();
  const { notify } = useToasts();
  const { id, revision, name, status } = token;
  const send = async (): Promise<void> => {
    const params = { path: { id }, header: ifMatch({ revision }) };
    const { response, error } = await api.DELETE('/api/v1/tokens/{id}', { params });
    if (!response.ok) throw problemFrom(response.status, error);
  };
  const onDone = (): void => {
    void queries.invalidateQueries({ queryKey: ['tokens'] });
    notify(t.revoked);
  };
  return (
    <ConfirmDialog title={t.revokeTitle(name)} submit={t.revoke} isDanger send={send} onClose={onClose} onDone={onDone}>
      <p>{status.lastUsedAt === null ? t.neverUsed : t.lastUse(exactly(status.lastUsedAt))}</p>
      <p>{t.revokeWhy}</p>
    </ConfirmDialog>
  );
}

function NewSecret({ made, onClose }: { made: NewToken; onClose: () => void }): ReactElement {
  const secret = made.secret ?? '';
  const call = `curl -H 'Authorization: Bearer ${secret}' \\\n  ${window.location.origin}/api/v1/users/me`;
  return (
    <SecretDialog title={t.secretTitle(made.name)} why={t.secretWhy} secrets={{ [t.secret]: secret }} onClose={onClose}>
      <FormGroup label={t.example}>
        <CodeBlock>
          <CodeBlockCode>{call}</CodeBlockCode>
        </CodeBlock>
      </FormGroup>
    </SecretDialog>
  );
}

function Life({ token: { spec, status } }: { token: Token }): ReactElement {
  const isExpired = status.state === 'expired';
  return (
    <>
      <Label
        isCompact
        variant="outline"
        status={isExpired ? 'warning' : 'success'}
        icon={isExpired ? <OutlinedClockIcon /> : <CheckCircleIcon />}
      >
        {isExpired ? t.expired : t.active}
      </Label>{' '}
      <ExactTime at={spec.expiresAt} />
    </>
  );
}

const scopeLabels = (spec: Token['spec']): readonly string[] => (spec.allScopes ? [t.allScopes] : spec.scopes);

const COLUMNS: readonly Column<Token>[] = [
  { heading: t.name, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  {
    heading: t.scopes,
    isProse: true,
    value: ({ spec }) => scopeLabels(spec).join(' '),
    cell: (token) => (
      <LabelGroup numLabels={4} aria-label={t.scopes}>
        {scopeLabels(token.spec).map((scope) => (
          <Label key={scope} isCompact variant="outline">
            {scope}
          </Label>
        ))}
      </LabelGroup>
    ),
  },
  { heading: t.from, value: ({ spec }) => spec.allowedNetworks.join(', ') || t.anywhere },
  { heading: t.expires, value: ({ spec }) => Date.parse(spec.expiresAt), cell: (token) => <Life token={token} /> },
  agoColumn(t.used, ({ status }) => status.lastUsedAt),
];

export function TokensPage(): ReactElement {
  const maySeeAll = useMay('users:read');
  const [all, setAll] = useState(false);
  const [isAdding, setAdding] = useState(false);
  const [made, setMade] = useState<NewToken | null>(null);
  const [revoked, setRevoked] = useState<Token | null>(null);
  const tokens = useQuery({
    queryKey: ['tokens', all ? 'all' : 'own'],
    queryFn: () =>
      answerOf(api.GET('/api/v1/tokens', { params: { query: { limit: 500, all: all ? 'true' : 'false' } } })),
  });
  const users = useQuery({
    queryKey: ['users'],
    queryFn: allOf((query) => answerOf(api.GET('/api/v1/users', { params: { query } }))),
    enabled: all,
  });
  const ownerOf = (id: string): string => users.data?.items.find((user) => user.id === id)?.name ?? id;
  const add = (
    <ActionButton scope="tokens:write" onClick={() => setAdding(true)}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={add}>
      {maySeeAll && (
        <ToggleGroup aria-label={t.whose} className="above">
          <ToggleGroupItem text={t.mine} isSelected={!all} onChange={() => setAll(false)} />
          <ToggleGroupItem text={t.all} isSelected={all} onChange={() => setAll(true)} />
        </ToggleGroup>
      )}
      <Loaded query={tokens}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty} icon={KeyIcon}>
              <p>{t.emptyWhy}</p>
              {add}
            </Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={
                all ? [...COLUMNS, { heading: t.owner, value: ({ status }) => ownerOf(status.userId) }] : COLUMNS
              }
              rows={items}
              keyOf={({ id }) => id}
              find={texts.table.find}
              buttons={(token) => (
                <Button
                  size="sm"
                  variant="secondary"
                  isDanger
                  aria-label={`${t.revoke} ${token.name}`}
                  onClick={() => setRevoked(token)}
                >
                  {t.revoke}
                </Button>
              )}
            />
          )
        }
      </Loaded>
      {isAdding && <AddToken onClose={() => setAdding(false)} onMade={setMade} />}
      {made !== null && <NewSecret made={made} onClose={() => setMade(null)} />}
      {revoked !== null && <RevokeToken token={revoked} onClose={() => setRevoked(null)} />}
    </Page>
  );
}
