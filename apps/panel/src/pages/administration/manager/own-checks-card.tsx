import { Alert, Card, CardBody, CardTitle, DescriptionList, Label } from '@patternfly/react-core';
import { CheckCircleIcon, ExclamationCircleIcon, ExclamationTriangleIcon } from '@patternfly/react-icons';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Fact } from '../../../ui/fact.js';
import { ProblemCard } from '../../../ui/problem-card.js';

type Finding = Schemas['ManagerFindingView'];
const t = texts.ownChecks;
const LABEL_STYLES = {
  good: { status: 'success', icon: <CheckCircleIcon /> },
  warning: { status: 'warning', icon: <ExclamationTriangleIcon /> },
  fault: { status: 'danger', icon: <ExclamationCircleIcon /> },
} as const;
/** The sort order of findings, worst first. */
const ORDER: readonly Finding['state'][] = ['fault', 'warning', 'good'];

function Findings({ findings }: { findings: readonly Finding[] }): ReactElement {
  const sorted = ORDER.flatMap((state) => findings.filter((finding) => finding.state === state));
  return (
    <DescriptionList orientation={{ md: 'horizontal' }} isCompact>
      {sorted.map(({ what, state, found, effect, mend }) => (
        <Fact key={`${what} ${found}`} term={what}>
          <Label isCompact variant="outline" {...LABEL_STYLES[state]}>
            {t.states[state]}
          </Label>{' '}
          <span className="wrap">{found}</span>
          {effect !== null && (
            <div>
              <strong>{t.effect}:</strong> {effect}
            </div>
          )}
          {mend !== null && (
            <div className="wrap">
              <strong>{t.mend}:</strong> {mend}
            </div>
          )}
        </Fact>
      ))}
    </DescriptionList>
  );
}

/** Runs the manager's self-checks on everything that it depends on, and shows the findings. */
export function OwnChecksCard(): ReactElement {
  const runChecks = useMutation({ mutationFn: () => answerOf(api.POST('/api/v1/manager/checks')) });
  const { data, error, isPending } = runChecks;
  const bad = data?.findings.filter(({ state }) => state !== 'good').length ?? 0;
  return (
    <Card>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack">
          <p className="soft">{t.about}</p>
          <div>
            <ActionButton
              scope="cluster:write"
              variant="secondary"
              isLoading={isPending}
              onClick={() => runChecks.mutate()}
            >
              {t.start}
            </ActionButton>
          </div>
          {error !== null && <ProblemCard error={error} />}
          {data !== undefined && (
            <>
              <Alert
                isInline
                isPlain
                role="status"
                variant={bad === 0 ? 'success' : data.isHealthy ? 'warning' : 'danger'}
                title={bad === 0 ? t.well : t.worse(bad)}
              />
              <Findings findings={data.findings} />
              <p className="soft">
                {t.more} <code>directorate-manager doctor</code>
              </p>
            </>
          )}
        </div>
      </CardBody>
    </Card>
  );
}
