import { useState } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import type { FormDialogProps } from '../ui/dialogs/form-dialog.js';
import { Conflict } from './conflict.js';

const OUTDATED = 'precondition-failed';

export interface Shared {
  readonly id: string;
  readonly revision: number;
}

export interface Patch<Spec> {
  readonly params: { path: { id: string }; header: { 'If-Match': string } };
  readonly body: { name?: string; spec: Partial<Spec> };
}

interface TwoEditors<Spec> {
  /** Lets the dialog show the other change, and offer to keep both. */
  readonly dialog: Required<Pick<FormDialogProps<unknown>, 'insist' | 'explain'>>;
  /** The request; `over` is the refusal that the user has overruled. */
  readonly patchOf: (over: string | null) => Patch<Spec>;
}

const changedIn = <T extends object>(now: T, first: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(now).filter(([field, value]) => JSON.stringify(value) !== JSON.stringify(first[field as keyof T])),
  ) as Partial<T>;

/**
 * For a form that edits an object which somebody else may change meanwhile. `present` is the object as it is now, or
 * null for a new one; `wanted` is what the form says. Only the fields that this user has changed are sent.
 */
export function useTwoEditors<Spec extends object>(
  present: Shared | null,
  wanted: { name?: string; spec: Spec },
): TwoEditors<Spec> {
  const { id, revision } = present ?? { id: '', revision: 0 };
  const [first] = useState(wanted);
  const [seen, setSeen] = useState(revision);
  return {
    dialog: {
      insist: { codes: [OUTDATED], text: texts.changes.both },
      explain: (error) => (error instanceof ApiProblem && error.code === OUTDATED ? <Conflict id={id} /> : null),
    },
    patchOf: (over) => {
      const known = over === OUTDATED ? revision : seen;
      setSeen(known);
      return {
        params: { path: { id }, header: { 'If-Match': `"${known}"` } },
        body: { ...changedIn(wanted, first), spec: changedIn(wanted.spec, first.spec) },
      };
    },
  };
}
