import { Button } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { ifMatch, Outdated, OUTDATED, type Shared } from '../api/outdated.js';
import { texts } from '../texts/index.js';
import type { Attempt, FormDialogProps } from '../ui/dialogs/form-dialog.js';
import { ProblemCard } from '../ui/problem-card.js';
import { Conflict } from './conflict.js';
import { changedOf, isSame } from './differences.js';

interface Wanted<Spec> {
  readonly name?: string;
  readonly tags?: string[];
  readonly spec: Spec;
}

interface Seen {
  readonly header: { 'If-Match': string };
  readonly query: { dryRun: boolean };
}

export interface Patch<Spec> {
  readonly params: Seen & { path: { id: string } };
  readonly body: Wanted<Partial<Spec>>;
}

interface OtherEditor<Present> {
  /** Lets the dialog show the other change, and offer to keep both. */
  readonly dialog: Required<Pick<FormDialogProps<unknown>, 'insist' | 'explain'>>;
  /** The object as this user knows it: as it was when they began, or as the refusal showed it that they overruled. */
  readonly seenIn: (attempt: Attempt) => Present;
}

interface TwoEditors<Spec> extends OtherEditor<Shared> {
  /** The request with only the fields that this user has changed. */
  readonly patchOf: (attempt: Attempt) => Patch<Spec>;
  /** The same for an object that is the only one of its kind. */
  readonly onlyPatchOf: (attempt: Attempt) => { params: Seen; body: Patch<Spec>['body'] };
}

/** Stands for an object that is not there yet. */
export const NEW: Shared = { id: '', revision: 0 };

function useAsBegun<T>(now: T, isEditing: boolean): T {
  const [begun, setBegun] = useState(now);
  if (!isEditing && !isSame(begun, now)) setBegun(now);
  return isEditing ? begun : now;
}

/**
 * For a form whose object somebody else may change meanwhile: nothing of theirs is overwritten unseen. A form that always stands on
 * its page says by `isEditing` whether anything was typed.
 */
export function useOtherEditor<Present extends Shared>(present: Present, isEditing = true): OtherEditor<Present> {
  const begun = useAsBegun(present, isEditing);
  const [overruled, setOverruled] = useState(begun);
  const seen = overruled.revision > begun.revision ? overruled : begun;
  const nowOf = ({ now }: Outdated): Present => ({ ...present, ...now });
  return {
    dialog: {
      insist: { codes: [OUTDATED], text: texts.changes.both },
      explain: (error) => (error instanceof Outdated ? <Conflict seen={seen} now={nowOf(error)} /> : null),
    },
    seenIn: ({ over }) => {
      if (!(over instanceof Outdated)) return seen;
      setOverruled(nowOf(over));
      return nowOf(over);
    },
  };
}

/** The same for a form that says all of what it wants; `present` is null for a new object. */
export function useTwoEditors<Spec extends object>(
  present: Shared | null,
  wanted: Wanted<Spec>,
  isEditing = true,
): TwoEditors<Spec> {
  const other = useOtherEditor(present ?? NEW, isEditing);
  const first = useAsBegun(wanted, isEditing);
  const onlyPatchOf: TwoEditors<Spec>['onlyPatchOf'] = (attempt) => ({
    params: { header: ifMatch(other.seenIn(attempt)), query: { dryRun: attempt.dryRun } },
    body: { ...changedOf(first, wanted), spec: changedOf(first.spec, wanted.spec) },
  });
  const patchOf = (attempt: Attempt): Patch<Spec> => {
    const { params, body } = onlyPatchOf(attempt);
    return { params: { ...params, path: { id: present?.id ?? '' } }, body };
  };
  return { ...other, patchOf, onlyPatchOf };
}

interface RefusalProps extends Pick<OtherEditor<Shared>, 'dialog'> {
  readonly error: Error | null;
  readonly onKeepBoth: (attempt: Attempt) => void;
}

/** Why a form on a page was not saved. If somebody else was quicker: their change, and the offer to keep both. */
export function Refusal({ dialog, error, onKeepBoth }: RefusalProps): ReactElement | null {
  if (!(error instanceof Outdated)) return error && <ProblemCard error={error} />;
  return (
    <>
      {dialog.explain(error)}
      <div>
        <Button variant="secondary" onClick={() => onKeepBoth({ over: error, dryRun: false })}>
          {texts.changes.both}
        </Button>
      </div>
    </>
  );
}
