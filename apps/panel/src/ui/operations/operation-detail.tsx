import { Alert, Progress } from '@patternfly/react-core';
import { useEffect, useRef, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { clock } from '../../texts/times.js';
import { inPanelWords } from '../advice.js';
import { span, useNow } from '../time.js';
import { StepIcon } from './operation-state.js';

type Operation = Schemas['OperationView'];
type Step = Schemas['StepView'];
const t = texts.operations;

function Elapsed({ step: { startedAt, finishedAt } }: { step: Step }): ReactElement | null {
  const now = useNow(1_000);
  if (startedAt === null) return null;
  const end = finishedAt === null ? now : new Date(finishedAt).getTime();
  const took = end - new Date(startedAt).getTime();
  // Show no duration below one second. The manager learns of a step on a node only when the step has ended, so such a
  // step appears to take no time. Its detail text has the real duration.
  return took < 1_000 ? null : <span className="soft">{span(took)}</span>;
}

/** Lists an operation's steps, each with its duration. */
export function StepList({ steps }: { steps: readonly Step[] }): ReactElement {
  return (
    <ol className="lines step-list" aria-label={t.steps} aria-live="polite">
      {steps.map((step) => (
        <li key={step.name}>
          <StepIcon state={step.state} />
          <span className="grow">
            {step.title} {step.detail !== null && <span className="soft">{step.detail}</span>}
          </span>
          <Elapsed step={step} />
        </li>
      ))}
    </ol>
  );
}

/** Shows an operation's log. It scrolls to the newest line unless the user has scrolled up. */
export function LogView({ log }: { log: Operation['log'] }): ReactElement {
  const box = useRef<HTMLPreElement>(null);
  const isAtEnd = useRef(true);
  useEffect(() => {
    const { current } = box;
    if (current !== null && isAtEnd.current) current.scrollTop = current.scrollHeight;
  }, [log.length]);
  return (
    <pre
      ref={box}
      className="log"
      role="log"
      aria-label={t.log}
      tabIndex={0}
      onScroll={({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) => {
        isAtEnd.current = scrollTop + clientHeight >= scrollHeight - 8;
      }}
    >
      {log.length === 0 ? t.noLog : log.map(({ at, line }) => `${clock(at)} ${line}`).join('\n')}
    </pre>
  );
}

/** Shows an operation's progress bar, steps, log and error. */
export function OperationDetail({ operation }: { operation: Operation }): ReactElement {
  const { title, state, percent, steps, log, error, warning } = operation;
  return (
    <div className="stack">
      {state === 'running' && <Progress aria-label={`${t.progress}: ${title}`} value={percent} size="sm" />}
      {error !== null && (
        <Alert isInline variant={state === 'cancelled' ? 'warning' : 'danger'} title={error.message}>
          {inPanelWords(error)}
        </Alert>
      )}
      {warning !== null && <Alert isInline variant="warning" title={warning} />}
      <div className="columns">
        <StepList steps={steps} />
        <LogView log={log} />
      </div>
    </div>
  );
}
