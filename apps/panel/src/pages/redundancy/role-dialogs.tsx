import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Loaded } from '../../ui/page.js';
import { TimedDialog } from './timed-dialog.js';

const t = texts.writerRoles;

interface RoleDialogProps {
  readonly role: Schemas['WriterRoleView'];
  readonly onClose: () => void;
}

const optionOf = ({ nodeId, name, rank }: Schemas['RoleCandidateView']) =>
  [nodeId, `${name} (${t.ranks[rank]})`] as const;

/** Starts a handover (switchover) or a drill, once a dry run has shown that it is possible. */
export function MoveDialog({ what, role, onClose }: RoleDialogProps & { what: 'handover' | 'drill' }): ReactElement {
  const [others] = useState(role.candidates.filter(({ nodeId }) => nodeId !== role.holder?.nodeId));
  const [nodeId, setNodeId] = useState((others.find(({ isReady }) => isReady) ?? others[0])?.nodeId);
  const trackOperation = useTrackOperation();
  const send = (dryRun: boolean) =>
    answerOf(
      api.POST(what === 'drill' ? '/api/v1/writer-roles/{id}/drill' : '/api/v1/writer-roles/{id}/handover', {
        params: { path: { id: role.id }, query: { dryRun } },
        body: nodeId === undefined ? {} : { nodeId },
      }),
    );
  const preCheck = useQuery({
    queryKey: ['preview', what, role.id, nodeId],
    queryFn: () => send(true),
    retry: false,
    gcTime: 0,
  });
  return (
    <FormDialog
      size="small"
      title={`${t.actions[what]} ${role.name}`}
      submit={t.actions[what]}
      isFit={!preCheck.isError}
      isReady={preCheck.isSuccess}
      send={() => send(false)}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {nodeId !== undefined && (
        <Choice label={t.to} value={nodeId} options={others.map(optionOf)} onChange={setNodeId} />
      )}
      <Loaded query={preCheck}>
        {({ hint }) =>
          preCheck.isSuccess && (
            <Alert isInline component="h2" variant="info" title={t.passes}>
              {hint}
            </Alert>
          )
        }
      </Loaded>
    </FormDialog>
  );
}

export function LockDialog({ role, onClose }: RoleDialogProps): ReactElement {
  const [nodeId, setNodeId] = useState((role.holder ?? role.candidates[0])?.nodeId ?? '');
  const params = { path: { id: role.id } };
  return (
    <TimedDialog
      title={`${t.actions.lock} ${role.name}`}
      about={t.lockWhy}
      submit={t.actions.lock}
      send={(terms) => answerOf(api.POST('/api/v1/writer-roles/{id}/lock', { params, body: { ...terms, nodeId } }))}
      onClose={onClose}
    >
      <Choice
        label={t.to}
        value={nodeId}
        options={role.candidates.map(optionOf)}
        onChange={setNodeId}
        pointer="/nodeId"
      />
    </TimedDialog>
  );
}

export function TieDialog({
  role,
  anchors,
  onClose,
}: RoleDialogProps & { anchors: readonly RoleDialogProps['role'][] }): ReactElement {
  const [staysWithId, setStaysWithId] = useState(
    (anchors.find(({ kind }) => kind === 'store') ?? anchors[0])?.id ?? '',
  );
  const trackOperation = useTrackOperation();
  const params = { path: { id: role.id } };
  return (
    <FormDialog
      size="small"
      title={`${t.actions.tie} ${role.name}`}
      about={t.tieWhy}
      submit={t.actions.tie}
      send={() => answerOf(api.POST('/api/v1/writer-roles/{id}/tie', { params, body: { staysWithId } }))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Choice
        label={t.staysWith}
        value={staysWithId}
        options={anchors.map(({ id, name }) => [id, name] as const)}
        onChange={setStaysWithId}
        pointer="/staysWithId"
      />
    </FormDialog>
  );
}

/** Removes a lock or a tie. */
export function ReleaseDialog({
  what,
  role: { id, name },
  onClose,
}: RoleDialogProps & { what: 'unlock' | 'untie' }): ReactElement {
  const trackOperation = useTrackOperation();
  return (
    <ConfirmDialog
      title={`${t.actions[what]} ${name}`}
      about={what === 'unlock' ? t.unlockWhy : t.untieWhy}
      submit={t.actions[what]}
      send={() =>
        answerOf(
          api.POST(what === 'unlock' ? '/api/v1/writer-roles/{id}/unlock' : '/api/v1/writer-roles/{id}/untie', {
            params: { path: { id } },
          }),
        )
      }
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    />
  );
}
