import { Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useFollow } from '../../changes/changes.js';
import type { Control } from '../../changes/edits.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { bodyOf, draftOf, type GroupDraft, isComplete, NEW_GROUP } from './group-draft.js';
import { MemberFields, RuleFields } from './group-fields.js';
import { Preflight } from './preflight.js';

type Group = Schemas['RedundancyGroupView'];
const t = texts.redundancyGroups;

function save(present: Group | null, draft: GroupDraft, query: Control) {
  const body = bodyOf(draft);
  if (present === null) return answerOf(api.POST('/api/v1/redundancy-groups', { params: { query }, body }));
  const params = { path: { id: present.id }, header: { 'If-Match': `"${present.revision}"` }, query };
  return answerOf(api.PATCH('/api/v1/redundancy-groups/{id}', { params, body }));
}

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

/** The form of a group; `present` null: of a new one. */
export function GroupDialog({ present, onClose }: { present: Group | null; onClose: () => void }): ReactElement {
  const [draft, setDraft] = useState(present === null ? NEW_GROUP : draftOf(present));
  const trial = useMutation({ mutationFn: () => save(present, draft, { dryRun: true }) });
  const follow = useFollow();
  const change = (part: Partial<GroupDraft>): void => {
    setDraft({ ...draft, ...part });
    trial.reset();
  };
  const checks = trial.data?.object?.status.checks;
  const isFit = isComplete(draft);
  return (
    <FormDialog
      title={present === null ? t.add : t.editTitle(present.name)}
      submit={t.save}
      isFit={isFit}
      insist={{ codes: ['address-in-use'], text: t.insist }}
      send={(insistOnAddresses) => save(present, draft, { insistOnAddresses })}
      extra={
        <Button variant="secondary" isDisabled={!isFit} isLoading={trial.isPending} onClick={() => trial.mutate()}>
          {t.preflight}
        </Button>
      }
      onDone={({ operation }) => follow(operation)}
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
      <RuleFields draft={draft} change={change} />
      <TextField
        label={t.description}
        value={draft.description}
        onChange={(description) => change({ description })}
        pointer="/spec/description"
      />
      {trial.error !== null && (
        <div ref={reveal}>
          <ProblemCard error={trial.error} />
        </div>
      )}
      {checks !== undefined && (
        <div ref={reveal} role="status">
          <Preflight checks={checks} />
        </div>
      )}
    </FormDialog>
  );
}
