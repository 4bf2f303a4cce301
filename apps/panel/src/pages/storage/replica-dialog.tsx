import { Alert, Button } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { nodesQuery } from '../../api/machines.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, TRIED, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { Revealed } from '../../ui/dialogs/revealed.js';
import { ProblemCard } from '../../ui/problem-card.js';

const t = texts.storage.replica;
const { choose, preflight } = texts.redundancyGroups;

interface ReplicaDialogProps {
  readonly store: Schemas['StoreView'];
  readonly onDone: (answer: { operation: Schemas['OperationView'] | null }) => void;
  readonly onClose: () => void;
}

/** Gives a store its second node. */
export function ReplicaDialog({ store, onDone, onClose }: ReplicaDialogProps): ReactElement {
  const [draft, setDraft] = useState({ nodeId: '', address: '', device: '', linkAddress: '' });
  const nodes = (useQuery(nodesQuery).data?.items ?? [])
    .filter(
      ({ id, spec }) => id !== store.spec.nodeId && spec.roles.some((role) => role === 'storage' || role === 'manager'),
    )
    .map(({ id, name }) => [id, name] as const);
  const isOnDevice = store.spec.device !== null;
  const linkAddress = draft.linkAddress.trim();
  const replica = {
    ...{ nodeId: draft.nodeId, address: draft.address.trim(), device: isOnDevice ? draft.device.trim() : null },
    ...(linkAddress === '' ? {} : { linkAddress }),
  };
  const { dialog, patchOf } = useTwoEditors(store, { spec: { replica } });
  const save = (attempt: Attempt) =>
    answerOf(api.PATCH('/api/v1/stores/{id}', { ...patchOf(attempt), body: { spec: { replica } } }));
  const trial = useMutation({ mutationFn: () => save(TRIED) });
  const field = (name: keyof typeof draft) => ({
    value: draft[name],
    pointer: `/spec/replica/${name}`,
    onChange: (value: string) => {
      setDraft({ ...draft, [name]: value });
      trial.reset();
    },
  });
  const isFit = !Object.values(replica).includes('');
  return (
    <FormDialog
      {...dialog}
      title={t.addTitle(store.name)}
      about={t.addWhy}
      submit={t.add}
      isFit={isFit}
      send={save}
      trial={save}
      extra={
        <Button variant="secondary" isDisabled={!isFit} isLoading={trial.isPending} onClick={() => trial.mutate()}>
          {preflight}
        </Button>
      }
      onDone={onDone}
      onClose={onClose}
    >
      <Choice label={t.node} help={t.nodeHelp} options={[['', choose], ...nodes]} {...field('nodeId')} />
      {isOnDevice && <TextField label={t.device} help={t.deviceHelp} isRequired {...field('device')} />}
      <TextField label={t.address} help={t.addressHelp} isRequired {...field('address')} />
      <TextField label={t.link} help={t.linkHelp} {...field('linkAddress')} />
      {trial.error !== null && (
        <Revealed>
          <ProblemCard error={trial.error} />
        </Revealed>
      )}
      {trial.isSuccess && (
        <Revealed>
          <Alert isInline component="h2" variant="success" title={t.fit} />
        </Revealed>
      )}
    </FormDialog>
  );
}
