import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { nodesQuery } from '../../api/machines.js';
import { useTrackOperation } from '../../changes/changes.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { usePreflight } from '../../ui/dialogs/preflight.js';
import { useTags } from '../../ui/dialogs/use-tags.js';
import { bodyOf, draftOf, findOwnAlias, type GroupDraft, isComplete, NEW_GROUP } from './group-draft.js';
import { MemberFields, RuleFields } from './group-fields.js';
import { Preflight } from './preflight.js';

type Group = Schemas['RedundancyGroupView'];
const t = texts.redundancyGroups;
const IN_USE = 'address-in-use';

/** Edits a redundancy group, or creates one if `present` is null. */
export function GroupDialog({ present, onClose }: { present: Group | null; onClose: () => void }): ReactElement {
  const [draft, setDraft] = useState(present === null ? NEW_GROUP : draftOf(present));
  const [newNodeAddress, setNewNodeAddress] = useState('');
  const ownAlias = findOwnAlias(draft, useQuery(nodesQuery).data?.items ?? []);
  const [tags, tagsInput] = useTags(present);
  const wanted = { ...bodyOf(draft), tags };
  const { dialog, patchOf } = useTwoEditors(present, wanted);
  const save = (attempt: Attempt) => {
    const query = { dryRun: attempt.dryRun, insistOnAddresses: attempt.over?.code === IN_USE };
    const swap = { query: { ...query, newNodeAddress: newNodeAddress.trim() } };
    if (present === null)
      return ownAlias === undefined
        ? answerOf(api.POST('/api/v1/redundancy-groups', { params: { query }, body: wanted }))
        : answerOf(api.POST('/api/v1/redundancy-groups/with-address-swap', { params: swap, body: wanted }));
    const { params, body } = patchOf(attempt);
    return ownAlias === undefined
      ? answerOf(api.PATCH('/api/v1/redundancy-groups/{id}', { params: { ...params, query }, body }))
      : answerOf(
          api.PATCH('/api/v1/redundancy-groups/{id}/with-address-swap', { params: { ...params, ...swap }, body }),
        );
  };
  const isFit = isComplete(draft) && (ownAlias === undefined || newNodeAddress.trim() !== '');
  const preflight = usePreflight(save, isFit, ({ object }) => <Preflight checks={object?.status.checks ?? []} />);
  const trackOperation = useTrackOperation();
  const change = (part: Partial<GroupDraft>): void => {
    setDraft({ ...draft, ...part });
    preflight.forget();
  };
  return (
    <FormDialog
      title={present === null ? t.add : t.editTitle(present.name)}
      submit={t.save}
      isFit={isFit}
      explain={dialog.explain}
      insist={{
        codes: [IN_USE, ...dialog.insist.codes],
        text: (code) => (code === IN_USE ? t.insist : texts.changes.both),
      }}
      send={save}
      trial={save}
      extra={preflight.button}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <TextField
        label={t.name}
        value={draft.name}
        onChange={(name) => change({ name })}
        pointer="/name"
        isRequired
        autoFocus
      />
      <MemberFields draft={draft} change={change} />
      {ownAlias !== undefined && (
        <TextField
          label={t.newNodeAddress(ownAlias.nodeName)}
          help={t.newNodeAddressHelp(ownAlias.address)}
          value={newNodeAddress}
          onChange={(text) => {
            setNewNodeAddress(text);
            preflight.forget();
          }}
          pointer="/newNodeAddress"
          isRequired
        />
      )}
      <MoreSettings>
        <RuleFields draft={draft} change={change} />
        <TextField
          label={t.description}
          value={draft.description}
          onChange={(description) => change({ description })}
          pointer="/spec/description"
        />
        {tagsInput}
      </MoreSettings>
      {preflight.answer}
    </FormDialog>
  );
}
