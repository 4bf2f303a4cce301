import { Card, CardBody, CardHeader, CardTitle, ClipboardCopy, DescriptionList } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { StateLabel } from '../../../ui/state-label.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { HostKeyFacts } from '../uploads/host-key-facts.js';

type Site = Schemas['SiteView'];
const t = texts.siteShell;
const POLL_MS = 5000;

function Connection({ siteId: id }: { siteId: string }): ReactElement | null {
  const { data, error, refetch } = useQuery({
    queryKey: ['sites', id, 'shell'],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/shell', { params: { path: { id } } })),
    refetchInterval: POLL_MS,
  });
  if (error !== null) return <ProblemCard error={error} onRetry={() => void refetch()} />;
  if (data === undefined) return null;
  const { state, reason, address, port, logins, hostKeys } = data;
  return (
    <div className="stack">
      <p>
        <StateLabel state={state} /> {state === 'up' ? t.about : reason}
      </p>
      {logins.map((login) => (
        <ClipboardCopy
          key={login}
          isReadOnly
          isCode
          hoverTip={texts.secret.copy}
          clickTip={texts.secret.copied}
          textAriaLabel={t.commandOf(login)}
        >
          {`ssh -p ${port} ${login}@${address}`}
        </ClipboardCopy>
      ))}
      {logins.length > 0 && (
        <>
          <p className="soft">{texts.uploads.compare}</p>
          <DescriptionList isCompact>
            <HostKeyFacts hostKeys={hostKeys} />
          </DescriptionList>
        </>
      )}
    </div>
  );
}

function SwitchDialog({ site, onClose }: { site: Site; onClose: () => void }): ReactElement {
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  // The dialog must not turn into its opposite if somebody else changes the site meanwhile.
  const [allowsShell] = useState(!site.spec.allowsShell);
  const params = { path: { id: site.id }, header: ifMatch(site) };
  return (
    <ConfirmDialog
      title={allowsShell ? t.allowTitle(site.title) : t.forbidTitle(site.title)}
      about={allowsShell ? t.allowWhy : t.forbidWhy}
      submit={allowsShell ? t.allow : t.forbid}
      send={() => answerOf(api.PATCH('/api/v1/sites/{id}', { params, body: { spec: { allowsShell } } }))}
      onDone={({ operation }) => {
        trackOperation(operation);
        void queries.invalidateQueries({ queryKey: ['sites'] });
      }}
      onClose={onClose}
    />
  );
}

/** How to connect to a site by SSH. Only operators see the switch, because a grant does not allow it. */
export function ShellCard({ site }: { site: Site }): ReactElement {
  const [isAsking, setAsking] = useState(false);
  const { allowsShell } = site.spec;
  const button = (
    <ActionButton scope="sites:write" variant="secondary" size="sm" onClick={() => setAsking(true)}>
      {allowsShell ? t.forbid : t.allow}
    </ActionButton>
  );
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardHeader actions={{ actions: button }}>
        <CardTitle component="h2">{t.title}</CardTitle>
      </CardHeader>
      <CardBody>{allowsShell ? <Connection siteId={site.id} /> : <p className="soft">{t.off}</p>}</CardBody>
      {isAsking && <SwitchDialog site={site} onClose={() => setAsking(false)} />}
    </Card>
  );
}
