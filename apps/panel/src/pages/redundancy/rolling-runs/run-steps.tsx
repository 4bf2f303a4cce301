import { Label } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { NodeLink } from '../../../ui/node-link.js';
import { StepIcon } from '../../../ui/operations/operation-state.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';

type Run = Schemas['RollingRunView'];
type Step = Schemas['RollingStepView'];
const t = texts.rolling;

export const currentStep = ({ steps }: Run): Step | undefined =>
  steps.find(({ phase }) => phase !== 'done' && phase !== 'skipped');

/** Says how a node is prepared, what it hands over, and what the cluster loses meanwhile. */
function StepPlan({ step }: { step: Step }): ReactElement {
  const moves = step.moves.map(({ name, to, returns }) => t.move(name, to, returns));
  return (
    <>
      {step.isManual && (
        <Label isCompact color="blue">
          {t.byHand}
        </Label>
      )}{' '}
      {[step.needsMaintenance ? t.drained : t.notDrained, ...moves].join(' ')}{' '}
      <span className="soft">{step.notes.join(' ')}</span>
      {step.outages.map((outage) => (
        <div key={outage}>
          <Label isCompact color="red">
            {t.outage}
          </Label>{' '}
          {outage}
        </div>
      ))}
    </>
  );
}

/** Each step has its number in its text. */
const UNMARKED = { listStyle: 'none', padding: 0 } as const;

/** The steps of a run that has not started. */
export function PlannedSteps({ run }: { run: Run }): ReactElement {
  return (
    <ol className="consequences" style={UNMARKED} aria-label={t.plan}>
      {run.steps.map((step, index) => (
        <li key={step.nodeId}>
          <strong>
            {index + 1}. {step.name}
          </strong>{' '}
          {step.phase === 'skipped' ? `${t.phases.skipped}. ${step.detail ?? ''}` : <StepPlan step={step} />}
        </li>
      ))}
    </ol>
  );
}

function describePhase(run: Run, step: Step): readonly [Schemas['StepState'], string] {
  const { phase } = step;
  if (phase === 'done') return ['succeeded', t.phases.done];
  if (phase === 'skipped' || phase === 'pending') return [phase, t.phases[phase]];
  if (run.state !== 'running') return [run.failure === null ? 'pending' : 'failed', t.stopped];
  return ['running', phase === 'acting' ? t.acting[run.kind] : t.phases[phase]];
}

function StepProgress({ run, step }: { run: Run; step: Step }): ReactElement {
  const [state, text] = describePhase(run, step);
  // The page shows the whole failure above the table.
  const isExplained = state === 'failed' && run.state === 'failed';
  return (
    <>
      <StepIcon state={state} /> {text} {!isExplained && <div className="soft wrap">{step.detail}</div>}
    </>
  );
}

/** The steps of a run that has started, in their order. */
export function RunSteps({ run }: { run: Run }): ReactElement {
  const columns: readonly Column<Step>[] = [
    { heading: t.node, cell: ({ nodeId, name }) => <NodeLink nodeId={nodeId} name={name} /> },
    {
      heading: t.progress,
      isProse: true,
      cell: (step) => (
        <div>
          <StepProgress run={run} step={step} />
        </div>
      ),
    },
    {
      heading: t.effects,
      isProse: true,
      cell: (step) => <div>{step.phase === 'skipped' ? '–' : <StepPlan step={step} />}</div>,
    },
  ];
  return <ColumnTable label={t.plan} columns={columns} rows={run.steps} keyOf={({ nodeId }) => nodeId} />;
}
