import { Button } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { isSame } from '../../changes/differences.js';
import { texts } from '../../texts/index.js';
import { useFault } from '../../ui/dialogs/faults.js';
import { IN_SECONDS, ValueFields, type ValueInputs } from '../../ui/dialogs/value-fields.js';
import { Folded } from '../../ui/folded.js';
import { CheckForm, type CheckSubject, REAL_SERVERS } from './check-form.js';
import { buildCheck, type Check, type CheckDraft, NO_CHECK, toCheckDraft } from './checks.js';

export type Health = Schemas['ServiceHealthSpec'];

const { check: checkWords, health: t } = texts.rareSettings;
const MOST_CHECKS = 8;

export const COMBINE_INPUT: ValueInputs = {
  combine: { ...t.combine, type: 'choice', options: Object.entries(t.combinations) },
};

const FAILURE_INPUTS: ValueInputs = {
  ...COMBINE_INPUT,
  onFailure: { ...t.onFailure, type: 'choice', options: Object.entries(t.failures) },
  initialState: { ...t.initialState, type: 'choice', options: Object.entries(t.initialStates) },
  warmUpMs: { ...t.warmUpMs, type: 'number', min: 0, max: 600, usual: 0, notation: IN_SECONDS },
  passive: {
    ...t.passive,
    type: 'group',
    inputs: {
      maxUnansweredPercent: { ...t.maxUnansweredPercent, type: 'number', min: 1, max: 100, usual: 80 },
      minConnections: { ...t.minConnections, type: 'number', min: 1, usual: 10 },
      windowSeconds: { ...t.windowSeconds, type: 'number', min: 2, max: 600, usual: 10 },
      ejectSeconds: { ...t.ejectSeconds, type: 'number', min: 1, max: 3600, usual: 30 },
    },
  },
};

interface ChecksFormProps {
  readonly subject: CheckSubject;
  readonly checks: readonly Check[];
  readonly onChange: (checks: Check[]) => void;
}

function OneCheck({ subject, checks, place, onChange }: ChecksFormProps & { readonly place: number }): ReactElement {
  const check = checks[place] ?? null;
  // What the user has typed stays as it is, until the check changes in another way.
  const [typed, setTyped] = useState(NO_CHECK);
  const draft = check === null || isSame(buildCheck(typed), check) ? typed : toCheckDraft(check);
  const change = (next: CheckDraft): void => {
    const built = buildCheck(next);
    setTyped(next);
    onChange([...checks.slice(0, place), ...(built === null ? [] : [built]), ...checks.slice(place + 1)]);
  };
  return <CheckForm subject={subject} place={place} draft={check === null ? NO_CHECK : draft} onChange={change} />;
}

/** Edits a list of health checks. The choice of no check removes one. */
export function ChecksForm(props: ChecksFormProps): ReactElement {
  const { checks, onChange } = props;
  const names = Array.from({ length: MOST_CHECKS }, (_, index) => `check-${index + 2}`);
  const name = names.find((one) => checks.every((check) => check.name !== one)) ?? '';
  return (
    <>
      <OneCheck {...props} place={0} />
      {checks.slice(1).map((_check, index) => (
        <fieldset key={index} className="framed stack">
          <legend>{checkWords.at(index + 2)}</legend>
          <OneCheck {...props} subject={{ ...props.subject, none: checkWords.remove }} place={index + 1} />
        </fieldset>
      ))}
      {checks.length > 0 && checks.length < MOST_CHECKS && (
        <div>
          <Button variant="secondary" size="sm" onClick={() => onChange([...checks, { kind: 'tcp', name }])}>
            {checkWords.add}
          </Button>
        </div>
      )}
    </>
  );
}

interface HealthFormProps {
  readonly pointer?: string;
  readonly value: Health;
  readonly onChange: (value: Health) => void;
}

/** Edits the health checks of servers, and what follows from their results. */
export function HealthForm({ pointer = REAL_SERVERS.pointer, value, onChange }: HealthFormProps): ReactElement {
  const isFaulty = [useFault(`${pointer}/warmUpMs`), useFault(`${pointer}/passive`)].some((fault) => fault !== null);
  return (
    <>
      <ChecksForm
        subject={{ ...REAL_SERVERS, pointer }}
        checks={value.checks ?? []}
        onChange={(checks) => onChange({ ...value, checks })}
      />
      <Folded title={t.title} summary={t.summary} isFaulty={isFaulty}>
        <ValueFields inputs={FAILURE_INPUTS} pointer={pointer} value={value} onChange={onChange} />
      </Folded>
    </>
  );
}
