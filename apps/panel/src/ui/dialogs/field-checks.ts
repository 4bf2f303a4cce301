import { createContext, useContext, useRef, useState, type FocusEvent } from 'react';
import type { ProblemFault } from '#libs/api-client/browser';
import { faultAt, faultsOf } from './faults.js';

type Faults = readonly ProblemFault[];

/** What the newest trial of the form found. */
export const TriedContext = createContext<Faults>([]);

interface FieldChecks {
  readonly faults: Faults;
  readonly onChange: () => void;
  /** The form is sent in earnest, which tells as much as a trial. */
  readonly onSubmit: () => void;
  readonly onBlur: (event: FocusEvent) => void;
}

/** Tries a form each time a field is left after a change. */
export function useFieldChecks(trial: (() => Promise<unknown>) | undefined, onTried: () => void): FieldChecks {
  const [faults, setFaults] = useState<Faults>([]);
  const changes = useRef({ made: 0, tried: 0 });
  const tryNow = async (): Promise<void> => {
    const { made } = changes.current;
    changes.current.tried = made;
    const found = await trial?.().then(() => [], faultsOf);
    if (changes.current.made !== made) return;
    setFaults([...(found ?? [])]);
    onTried();
  };
  return {
    faults,
    onChange: () => {
      changes.current.made += 1;
    },
    onSubmit: () => {
      changes.current.tried = changes.current.made;
    },
    onBlur: ({ relatedTarget }) => {
      // Who presses a button of the dialog gets its answer.
      const isEnding = relatedTarget?.closest('footer') instanceof Element;
      if (trial !== undefined && !isEnding && changes.current.tried < changes.current.made) void tryNow();
    },
  };
}

interface FieldCheck {
  readonly fault: string | null;
  readonly onChange: () => void;
}

/** What trials found of one field since somebody last changed it. Of one that nobody has touched they say nothing. */
export function useFieldCheck(pointer: string | undefined): FieldCheck {
  const faults = useContext(TriedContext);
  const [outdated, setOutdated] = useState<Faults | null>(null);
  const isTold = pointer !== undefined && outdated !== null && outdated !== faults;
  return { fault: isTold ? faultAt(faults, pointer) : null, onChange: () => setOutdated(faults) };
}
