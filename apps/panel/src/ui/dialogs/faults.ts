import { createContext, useContext } from 'react';
import { ApiProblem, type ProblemFault } from '#libs/api-client/browser';
import { capital, plainPointer, withHint } from '../advice.js';

export const FaultsContext = createContext<readonly ProblemFault[]>([]);

/** Fields report their pointer here when the user edits them. */
export const EditedContext = createContext<(pointer: string) => void>(() => undefined);

export const faultsOf = (error: Error | null): readonly ProblemFault[] =>
  error instanceof ApiProblem ? error.faults : [];

/** Returns the API's errors for this field and its children, or null if there are none. */
export function faultAt(faults: readonly ProblemFault[], pointer: string): string | null {
  const own = faults.filter((fault) => {
    const at = plainPointer(fault.pointer);
    return at === pointer || at.startsWith(`${pointer}/`);
  });
  if (own.length === 0) return null;
  return own.map((fault) => withHint(capital(fault.message), fault)).join(' ');
}

export const useFault = (pointer: string | undefined): string | null => {
  const faults = useContext(FaultsContext);
  return pointer === undefined ? null : faultAt(faults, pointer);
};
