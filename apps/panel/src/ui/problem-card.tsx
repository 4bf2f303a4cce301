import { Alert, AlertActionLink } from '@patternfly/react-core';
import { useContext, type ReactElement } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import { fieldWords, inFieldWords, inPanelWords, withHint } from './advice.js';
import { FieldLabels } from './field-labels.js';

/**
 * Shows an error with its fields and hint. Unless it is a validation error, it also shows the trace ID for searching
 * the manager's log.
 */
export function ProblemCard({ error, onRetry }: { error: Error; onRetry?: () => void }): ReactElement {
  const labels = useContext(FieldLabels);
  const problem = error instanceof ApiProblem ? error : null;
  // If there is only one field error and the title already states it, do not list that error again.
  const faults = (problem?.faults ?? []).filter(
    ({ message, hint }, _at, all) =>
      all.length > 1 || !error.message.includes(message) || (hint !== undefined && hint !== problem?.hint),
  );
  return (
    <Alert
      variant="danger"
      isInline
      title={problem === null ? texts.problem.unreachable : inFieldWords(error.message, labels)}
      actionLinks={
        onRetry === undefined ? undefined : <AlertActionLink onClick={onRetry}>{texts.common.retry}</AlertActionLink>
      }
    >
      {problem === null && <p>{error.message}</p>}
      {problem?.hint !== undefined && <p>{inPanelWords(problem)}</p>}
      {faults.length > 0 && (
        <ul>
          {faults.map(({ pointer, message, ...advice }) => (
            <li key={`${pointer} ${message}`}>
              <strong>{fieldWords(pointer, labels)}</strong> {withHint(message, advice)}
            </li>
          ))}
        </ul>
      )}
      {problem?.traceId !== undefined && problem.faults.length === 0 && (
        <p className="soft">
          {texts.problem.trace} <code>{problem.traceId}</code>
        </p>
      )}
    </Alert>
  );
}
