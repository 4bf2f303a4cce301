import { Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { ProblemCard } from '../problem-card.js';
import { TRIED, type Attempt } from './form-dialog.js';
import { Revealed } from './revealed.js';

interface Preflight {
  readonly button: ReactElement;
  /** What was found, or why it was refused; for the end of the form. */
  readonly answer: ReactElement | false;
  /** To be called when the form is changed: the answer was for another one. */
  readonly forget: () => void;
}

/** Tries a form by a button, for changes whose dry run has more to tell than faults of fields. */
export function usePreflight<Answer extends object>(
  send: (attempt: Attempt) => Promise<Answer>,
  isFit: boolean,
  show: (answer: Answer) => ReactElement,
): Preflight {
  const { mutate, reset, data, error, isPending } = useMutation({ mutationFn: () => send(TRIED) });
  const found = error === null ? data && show(data) : <ProblemCard error={error} />;
  return {
    button: (
      <Button variant="secondary" isDisabled={!isFit} isLoading={isPending} onClick={() => mutate()}>
        {texts.redundancyGroups.preflight}
      </Button>
    ),
    answer: found !== undefined && <Revealed>{found}</Revealed>,
    forget: reset,
  };
}
