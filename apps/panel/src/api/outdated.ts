import { ApiProblem } from '#libs/api-client/browser';

/** An object that several people may change. */
export interface Shared {
  /** Absent in some that are the only ones of their kind. */
  readonly id?: string;
  readonly revision: number;
  readonly name?: string | null;
  readonly tags?: readonly string[];
  readonly spec?: object | null;
}

export const OUTDATED = 'precondition-failed';

/** Somebody else was quicker. `now` is what they made of the object; null where its route does not show it. */
export class Outdated extends ApiProblem {
  constructor(
    { status, code, message, hint, faults, traceId }: ApiProblem,
    readonly now: Shared | null,
  ) {
    super(status, code, message, hint, faults, traceId);
  }
}

export const isShared = (answer: unknown): answer is Shared =>
  typeof answer === 'object' && answer !== null && 'revision' in answer;

/** The header of a change of what somebody saw. */
export const ifMatch = ({ revision }: { readonly revision: number }): { 'If-Match': string } => ({
  'If-Match': `"${revision}"`,
});
