import { ApiProblem } from '#libs/api-client/browser';

/**
 * Whether an address was refused because another host on the network answers for it. This is the only address conflict
 * that the user can override.
 */
export const isTakenElsewhere = (error: unknown): boolean =>
  error instanceof ApiProblem &&
  error.remedy?.some((part) => part.kind === 'repeat-with' && part.parameter === 'insistOnAddresses') === true;
