import { Alert, Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { Fact } from '../../../ui/fact.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { DestinationDialog } from './destination-dialog.js';

const t = texts.backups;

export function DestinationCard({ destination }: { destination: Schemas['BackupDestinationView'] }): ReactElement {
  const { isEnabled, place, hostKey, accessKeyId } = destination;
  const [dialog, setDialog] = useState<'change' | 'disable' | null>(null);
  const trackOperation = useTrackOperation();
  const test = useMutation({ mutationFn: () => answerOf(api.POST('/api/v1/backup-destination/test', { body: {} })) });
  const { nodeNames = [], warnings = [] } = test.data ?? {};
  const close = (): void => {
    setDialog(null);
    test.reset();
  };
  return (
    <Card isCompact component="section" aria-label={t.destination}>
      <CardTitle component="h2">{t.destination}</CardTitle>
      <CardBody className="stack">
        {isEnabled ? (
          <DescriptionList orientation={{ md: 'horizontal' }} isCompact>
            <Fact term={t.place}>
              <span className="wrap">{place}</span>
            </Fact>
            {hostKey !== null && (
              <Fact term={t.hostKey}>
                <span className="wrap">{hostKey}</span>
              </Fact>
            )}
            {accessKeyId !== null && <Fact term={t.form.accessKeyId}>{accessKeyId}</Fact>}
          </DescriptionList>
        ) : (
          <p>{t.off}</p>
        )}
        {[...new Set([...destination.warnings, ...warnings])].map((warning) => (
          <Alert key={warning} isInline variant="warning" component="p" title={warning} />
        ))}
        <div className="try-now">
          <ActionButton
            scope="backups:write"
            variant={isEnabled ? 'secondary' : 'primary'}
            onClick={() => setDialog('change')}
          >
            {isEnabled ? t.change : t.enable}
          </ActionButton>
          {isEnabled && (
            <>
              <ActionButton
                scope="backups:write"
                variant="secondary"
                isLoading={test.isPending}
                onClick={() => test.mutate()}
              >
                {t.test}
              </ActionButton>
              <ActionButton scope="backups:write" variant="link" isDanger onClick={() => setDialog('disable')}>
                {t.disable}
              </ActionButton>
            </>
          )}
          <span className="grow" role="status">
            {nodeNames.length > 0 && t.testPassed(nodeNames)}
          </span>
        </div>
        {test.error !== null && <ProblemCard error={test.error} />}
        {dialog === 'change' && <DestinationDialog saved={destination} onClose={close} />}
        {dialog === 'disable' && (
          <ConfirmDialog
            title={t.disableTitle}
            about={t.disableWhy}
            submit={t.disable}
            isDanger
            send={() =>
              answerOf(api.DELETE('/api/v1/backup-destination', { params: { header: ifMatch(destination) } }))
            }
            onDone={({ operation }) => trackOperation(operation)}
            onClose={close}
          />
        )}
      </CardBody>
    </Card>
  );
}
