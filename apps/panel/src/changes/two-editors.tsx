import { useState } from 'react';
import type { FormDialogProps } from '../ui/dialogs/form-dialog.js';
import { changedOf, keepingBoth, OUTDATED } from './both.js';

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
    dialog: keepingBoth(id),
    patchOf: (over) => {
      const known = over === OUTDATED ? revision : seen;
      setSeen(known);
      return {
        params: { path: { id }, header: { 'If-Match': `"${known}"` } },
        body: { ...changedOf(first, wanted), spec: changedOf(first.spec, wanted.spec) },
      };
    },
  };
}
