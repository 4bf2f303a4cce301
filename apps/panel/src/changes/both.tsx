import { ApiProblem } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import type { FormDialogProps } from '../ui/dialogs/form-dialog.js';
import { Conflict } from './conflict.js';

export const OUTDATED = 'precondition-failed';

/** The fields that somebody changed in a form: sent alone, they leave what others changed meanwhile. */
export const changedOf = <T extends object>(
  begun: { readonly [K in keyof NoInfer<T>]?: unknown },
  now: T,
): Partial<T> =>
  Object.fromEntries(
    Object.entries(now).filter(([field, value]) => JSON.stringify(value) !== JSON.stringify(begun[field as keyof T])),
  ) as Partial<T>;

/** Lets the dialog of an object show who was quicker, and offer to keep both changes. */
export const keepingBoth = (id: string): Required<Pick<FormDialogProps<unknown>, 'insist' | 'explain'>> => ({
  insist: { codes: [OUTDATED], text: texts.changes.both },
  explain: (error) => (error instanceof ApiProblem && error.code === OUTDATED ? <Conflict id={id} /> : null),
});
