import { ApiProblem } from '#libs/api-client/browser';

/** An object that several users may edit at the same time. */
export interface Shared {
  /** The object's ID. Some objects that exist only once, such as settings, have no ID. */
  readonly id?: string;
  readonly revision: number;
  readonly name?: string | null;
  readonly tags?: readonly string[];
  readonly spec?: object | null;
}

export const OUTDATED = 'precondition-failed';

/**
 * Another user changed the object first. `now` is the object after their change, or null if its route does not return
 * it.
 */
export class Outdated extends ApiProblem {
  constructor(
    { status, code, message, hint, faults, traceId, remedy }: ApiProblem,
    readonly now: Shared | null,
  ) {
    super(status, code, message, hint, faults, traceId, remedy);
  }
}

export const isShared = (answer: unknown): answer is Shared =>
  typeof answer === 'object' && answer !== null && 'revision' in answer;

/** Builds the `If-Match` header for the revision that the user saw. */
export const ifMatch = ({ revision }: { readonly revision: number }): { 'If-Match': string } => ({
  'If-Match': `"${revision}"`,
});
