import { Alert, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { problemFrom } from '#libs/api-client/browser';
import { api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const t = texts.diagnosis;

interface Collected {
  readonly name: string;
  readonly size: string;
}

/** Requests a diagnosis file from the manager and downloads it. */
async function collect(): Promise<Collected> {
  const { response, data, error } = await api.POST('/api/v1/manager/diagnosis', { parseAs: 'blob' });
  if (data === undefined) throw problemFrom(response.status, error);
  const file = data;
  const name = /filename="([^"]+)"/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? 'directorate.txt';
  const url = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
  return { name, size: `${Math.max(1, Math.round(file.size / 1024)).toLocaleString()} KiB` };
}

/** Offers a diagnosis file, so that somebody can troubleshoot the manager remotely. */
export function DiagnosisCard(): ReactElement {
  const { mutate, data, error, isPending } = useMutation({ mutationFn: collect });
  return (
    <Card>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack">
          <p className="soft">{t.about}</p>
          <div>
            <ActionButton scope="cluster:write" variant="secondary" isLoading={isPending} onClick={() => mutate()}>
              {t.collect}
            </ActionButton>
          </div>
          {error !== null && <ProblemCard error={error} />}
          {data !== undefined && (
            <Alert isInline isPlain role="status" variant="success" title={t.done(data.name, data.size)} />
          )}
        </div>
      </CardBody>
    </Card>
  );
}
