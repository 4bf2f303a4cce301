import { ServerIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { haRequirementsQuery, haRunQuery } from '../../api/redundancy.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { RunProgress } from './run-progress.js';
import { Wizard } from './wizard.js';

const t = texts.twoServers;

interface Start {
  readonly title: string;
  readonly replacesNodeId?: string;
}

/** The High availability → Two servers page. */
export function TwoServersPage(): ReactElement {
  const latest = useQuery(haRunQuery);
  const { data: requirements } = useQuery(haRequirementsQuery);
  const [start, setStart] = useState<Start | null>(null);
  const refresh = (): void => void latest.refetch();
  const starts: Start[] =
    requirements === undefined
      ? []
      : [
          ...requirements.silentNodes.map(({ nodeId, name }) => ({ title: t.replace(name), replacesNodeId: nodeId })),
          { title: requirements.isPaired ? t.complete : t.enable },
        ];
  const actions = starts.map((one) => (
    <ActionButton
      key={one.title}
      scope="cluster:write"
      variant={latest.data?.run === null ? 'primary' : 'secondary'}
      blocked={latest.data?.run?.state === 'running' ? t.busy : null}
      onClick={() => setStart(one)}
    >
      {`${one.title}…`}
    </ActionButton>
  ));
  return (
    <Page title={t.title} about={t.about} actions={actions}>
      <Loaded query={latest}>
        {({ run }) =>
          run === null ? (
            <Nothing title={t.none} icon={ServerIcon}>
              <p>{t.noneWhy}</p>
            </Nothing>
          ) : (
            <RunProgress run={run} onChange={refresh} />
          )
        }
      </Loaded>
      {start !== null && requirements !== undefined && (
        <Wizard {...start} requirements={requirements} onDone={refresh} onClose={() => setStart(null)} />
      )}
    </Page>
  );
}
