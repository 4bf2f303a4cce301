import { Card, CardBody, CardTitle, Radio } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useId, useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useMay } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { managerQuery, type Manager } from './manager-query.js';

const t = texts.tlsLevel;
const LEVELS = ['1.2', '1.3'] as const;

/** Sets the manager's minimum TLS version, and explains which clients each choice excludes. */
export function TlsLevelCard({ manager }: { manager: Manager }): ReactElement {
  const id = useId();
  const queries = useQueryClient();
  const { notify } = useToasts();
  const may = useMay('cluster:write');
  const present = manager.spec.minTlsVersion;
  const [choice, choose] = useState<typeof present | null>(null);
  const chosen = choice ?? present;
  const save = useMutation({
    mutationFn: () => {
      const params = { header: ifMatch(manager) };
      return answerOf(api.PATCH('/api/v1/manager', { params, body: { spec: { minTlsVersion: chosen } } }));
    },
    onSuccess: (saved) => {
      queries.setQueryData(managerQuery.queryKey, saved);
      choose(null);
      notify(texts.settings.saved, t.at);
    },
  });
  return (
    <Card>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack" role="radiogroup" aria-label={t.title}>
          {LEVELS.map((level) => (
            <Radio
              key={level}
              id={`${id}-${level}`}
              name={id}
              label={t.levels[level]}
              description={t.levelsWhy[level]}
              isDisabled={!may}
              isChecked={chosen === level}
              onChange={() => choose(level)}
            />
          ))}
          {save.error !== null && <ProblemCard error={save.error} />}
          <div>
            <ActionButton
              scope="cluster:write"
              variant="secondary"
              isLoading={save.isPending}
              blocked={chosen === present ? texts.settings.noChange : null}
              onClick={() => save.mutate()}
            >
              {texts.settings.save}
            </ActionButton>
          </div>
        </div>
      </CardBody>
    </Card>
  );
}
