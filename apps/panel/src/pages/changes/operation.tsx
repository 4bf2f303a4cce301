import { Button, Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { operationQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { downloadText } from '../../ui/download-text.js';
import { ObjectPage } from '../../ui/object-page.js';
import { OperationDetail } from '../../ui/operations/operation-detail.js';
import { OperationState } from '../../ui/operations/operation-state.js';
import { ExactTime, span, useNow } from '../../ui/time.js';
import { Fact } from '../../ui/fact.js';

type Operation = Schemas['OperationView'];
const t = texts.operations;

function Took({ operation: { createdAt, finishedAt } }: { operation: Operation }): ReactElement {
  const now = useNow(1_000);
  const end = finishedAt === null ? now : new Date(finishedAt).getTime();
  return <>{span(end - new Date(createdAt).getTime())}</>;
}

/** Links to the subject of an operation if the subject has a page, and otherwise shows only its name. */
function Subject({ subject }: { subject: NonNullable<Operation['subject']> }): ReactElement {
  const { type, id, name } = subject;
  if (type === 'virtual-service') {
    return (
      <Link to="/services/$id" params={{ id }}>
        {name}
      </Link>
    );
  }
  if (type === 'site') {
    return (
      <Link to="/sites/$siteId" params={{ siteId: id }}>
        {name}
      </Link>
    );
  }
  if (type !== 'node') return <>{name}</>;
  return (
    <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
      {name}
    </Link>
  );
}

function Status({ operation }: { operation: Operation }): ReactElement {
  const { id, kind, state, actor, subject, createdAt, finishedAt } = operation;
  return (
    <DescriptionList isCompact isHorizontal>
      <Fact term={texts.common.state}>
        <OperationState state={state} />
      </Fact>
      <Fact term={t.by}>
        {actor.userName} {actor.tokenName !== null && <span className="soft">{t.token(actor.tokenName)}</span>}
      </Fact>
      {subject !== null && (
        <Fact term={t.subject}>
          <Subject subject={subject} />
        </Fact>
      )}
      <Fact term={t.started}>
        <ExactTime at={createdAt} />
      </Fact>
      {finishedAt !== null && (
        <Fact term={t.ended}>
          <ExactTime at={finishedAt} />
        </Fact>
      )}
      <Fact term={t.took}>
        <Took operation={operation} />
      </Fact>
      <Fact term={t.kind}>{kind}</Fact>
      <Fact term={t.id}>
        <code>{id}</code>
      </Fact>
    </DescriptionList>
  );
}

/** Downloads the operation's log as a plain text file. */
function download({ id, title, log }: Operation): void {
  const lines = [title, ...log.map(({ at, line }) => `${at} ${line}`), ''];
  downloadText(`operation-${id}.log`, lines.join('\n'));
}

/** The page of one operation. It has its own URL, so that it can be shared. */
export function OperationPage(): ReactElement {
  const { operationId = '' } = useParams({ strict: false });
  const operation = useQuery(operationQuery(operationId));
  return (
    <ObjectPage
      query={operation}
      kind="operation"
      parent={{ to: '/operations', text: t.title }}
      nameOf={({ title }) => title}
      actions={(present) => (
        <Button variant="secondary" onClick={() => download(present)}>
          {t.download}
        </Button>
      )}
    >
      {(present) => (
        <div className="stack">
          <Card isCompact>
            <CardTitle component="h2">{t.output}</CardTitle>
            <CardBody>
              <OperationDetail operation={present} />
            </CardBody>
          </Card>
          <Card isCompact>
            <CardTitle component="h2">{t.status}</CardTitle>
            <CardBody>
              <Status operation={present} />
            </CardBody>
          </Card>
        </div>
      )}
    </ObjectPage>
  );
}
