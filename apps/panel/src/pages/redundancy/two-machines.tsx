import { Alert, DescriptionList } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { Fact } from '../../ui/fact.js';
import { FenceDialog, type FenceProps } from './fence-dialog.js';
import { TieBreaker } from './tie-breaker.js';

type Redundancy = Pick<Schemas['RedundancyView'], 'spec' | 'status' | 'revision'>;
const t = texts.twoMachines;

function Fence(props: FenceProps): ReactElement {
  const { node, device, revision } = props;
  const [asked, setAsked] = useState<keyof typeof t.actions | null>(null);
  const [testedAt, setTestedAt] = useState<number | null>(null);
  const trackOperation = useTrackOperation();
  const dialog = { title: t.fenceOf(node.name), onClose: () => setAsked(null) };
  const path = { id: node.nodeId };
  const header = ifMatch({ revision });
  const offered = device === undefined ? (['set'] as const) : (['set', 'test', 'remove'] as const);
  return (
    <Fact term={dialog.title}>
      <p className="wrap">{device === undefined ? t.none : `${t.kinds[device.kind]}, ${device.host}`}</p>
      {device !== undefined && (
        <p className="soft wrap">{device.trouble ?? (testedAt === revision ? t.tested(node.name) : t.works)}</p>
      )}
      {offered.map((what) => (
        <ActionButton
          key={what}
          scope="cluster:write"
          variant="link"
          aria-label={`${t.actions[what]}: ${dialog.title}`}
          onClick={() => setAsked(what)}
        >
          {t.actions[what]}
        </ActionButton>
      ))}
      {asked === 'set' && <FenceDialog {...props} onClose={dialog.onClose} />}
      {asked === 'test' && (
        <ConfirmDialog
          {...dialog}
          about={t.testWhy}
          submit={t.actions.test}
          send={() => answerOf(api.POST('/api/v1/redundancy/fence-devices/{id}/test', { params: { path } }))}
          onDone={() => setTestedAt(revision)}
        />
      )}
      {asked === 'remove' && (
        <ConfirmDialog
          {...dialog}
          about={t.removeWhy}
          submit={t.actions.remove}
          send={() => answerOf(api.DELETE('/api/v1/redundancy/fence-devices/{id}', { params: { path, header } }))}
          onDone={({ operation }) => trackOperation(operation)}
        />
      )}
    </Fact>
  );
}

function LastVoter({ voters }: Pick<Redundancy['status'], 'voters'>): ReactElement | null {
  const [isAsked, setAsked] = useState(false);
  const [left, second] = voters.filter(({ state }) => state !== 'unknown');
  if (left === undefined || second !== undefined) return null;
  const others = voters.flatMap((one) => (one === left ? [] : one.name)).join(', ');
  const body = { nodeId: left.nodeId, othersAreOff: true };
  return (
    <Alert isInline component="h2" variant="danger" title={t.stuck(left.name)}>
      <ActionButton scope="cluster:write" variant="danger" onClick={() => setAsked(true)}>
        {t.alone(left.name)}
      </ActionButton>
      {isAsked && (
        <ConfirmDialog
          isDanger
          title={t.alone(left.name)}
          about={t.aloneWhy(others)}
          typeName={left.name}
          submit={t.confirm}
          send={() => answerOf(api.POST('/api/v1/redundancy/vote-alone', { body }))}
          onClose={() => setAsked(false)}
        />
      )}
    </Alert>
  );
}

/**
 * Shows the ways in which a voter can continue without a majority: fence devices, the tie-breaker, and an admin's
 * confirmation that the other nodes are off.
 */
export function TwoMachines({ spec, status, revision }: Redundancy): ReactElement {
  const { hasQuorum, voters, withoutWitness, fenceDevices } = status;
  const nodes = withoutWitness.length > 0 ? voters : fenceDevices;
  return (
    <>
      {!hasQuorum && <LastVoter voters={voters} />}
      {withoutWitness.length > 0 && (
        <Alert isInline component="h2" variant="info" title={t.title}>
          <ul className="wrap">
            {withoutWitness.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </Alert>
      )}
      {nodes.length > 0 && (
        <DescriptionList isCompact isAutoFit>
          {nodes.map((node) => (
            <Fence
              key={node.nodeId}
              node={node}
              revision={revision}
              device={fenceDevices.find(({ nodeId }) => nodeId === node.nodeId)}
            />
          ))}
          {withoutWitness.length > 0 && <TieBreaker spec={spec} revision={revision} />}
        </DescriptionList>
      )}
    </>
  );
}
