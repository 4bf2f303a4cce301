import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../../api/client.js';
import { kindQuery } from '../../../api/kinds.js';
import { POLL_MS } from '../../../api/pace.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Loaded, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { NodeChecks } from './node-checks.js';
import { NodeRulesCard, OwnRulesCard } from './rule-cards.js';
import { SettingsDialog } from './settings-dialog.js';

const t = texts.firewall;
const runCheck = () => answerOf(api.POST('/api/v1/firewall-checks'));

export function FirewallPage(): ReactElement {
  const status = useQuery({
    queryKey: ['firewall', 'status'],
    queryFn: () => answerOf(api.GET('/api/v1/firewall-status')),
    refetchInterval: POLL_MS,
  });
  const settings = useQuery(kindQuery<Schemas['FirewallView']>(kindOf('firewall')));
  const check = useMutation({ mutationFn: runCheck });
  const preview = useMutation({ mutationFn: runCheck });
  const [isEditing, setEditing] = useState(false);
  const present = settings.data?.items[0] ?? null;
  const error = check.error ?? preview.error ?? settings.error;

  const actions = status.data && settings.data && (
    <>
      <ActionButton
        scope="cluster:write"
        variant="secondary"
        isLoading={check.isPending}
        onClick={() => check.mutate()}
      >
        {t.check.run}
      </ActionButton>
      <ActionButton
        scope="cluster:write"
        blocked={status.data.unconfirmedRevision === null ? null : t.waiting}
        isLoading={preview.isPending}
        onClick={() => (status.data.enabled ? setEditing(true) : preview.mutate())}
      >
        {status.data.enabled ? t.settings : t.turnOn}
      </ActionButton>
    </>
  );
  return (
    <Page title={t.title} about={t.about} actions={actions}>
      <Loaded query={status}>
        {({ enabled, members, nodes }) => (
          <div className="stack">
            {error !== null && <ProblemCard error={error} />}
            <div>
              <p>{enabled ? t.on : t.off}</p>
              {members.length > 0 && <p className="soft">{t.members(members.join(', '))}</p>}
            </div>
            {check.data && (
              <Card isCompact component="section" aria-label={t.check.title}>
                <CardTitle component="h2">{t.check.title}</CardTitle>
                <CardBody>
                  <NodeChecks {...check.data} />
                </CardBody>
              </Card>
            )}
            <OwnRulesCard />
            {nodes.map((node) => (
              <NodeRulesCard key={node.nodeId} {...node} />
            ))}
          </div>
        )}
      </Loaded>
      {isEditing && <SettingsDialog present={present} onClose={() => setEditing(false)} />}
      {preview.data && <SettingsDialog present={present} check={preview.data} onClose={preview.reset} />}
    </Page>
  );
}
