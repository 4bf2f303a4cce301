import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { downloadText } from '../../../ui/download-text.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { Ago } from '../../../ui/time.js';

const t = texts.backups.kit;

/** Returns nothing, so that the secrets do not stay in the cache of mutations. */
async function downloadKit(): Promise<void> {
  const { fileName, text } = await answerOf(api.POST('/api/v1/backup-destination/kit'));
  if (text === null) throw new Error('The manager sent no recovery kit.');
  downloadText(fileName, text);
}

export function KitCard({ downloadedAt }: { downloadedAt: string | null }): ReactElement {
  const download = useMutation({ mutationFn: downloadKit });
  return (
    <Card className="below" isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{t.about}</p>
        <div className="try-now">
          <ActionButton
            scope="backups:write"
            variant={downloadedAt === null ? 'primary' : 'secondary'}
            isLoading={download.isPending}
            onClick={() => download.mutate()}
          >
            {t.download}
          </ActionButton>
          <span className="grow">
            {downloadedAt === null ? (
              t.missing
            ) : (
              <>
                {t.downloaded}: <Ago at={downloadedAt} />
              </>
            )}
          </span>
        </div>
        {download.error !== null && <ProblemCard error={download.error} />}
      </CardBody>
    </Card>
  );
}
