import { Checkbox } from '@patternfly/react-core';
import { useId, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';

const t = texts.rolling;
const MINUTES = { type: 'number', min: 1, max: 1440 } as const;

/** The options that starting and resuming have in common. The API keeps its own value for one that is left out. */
export type RunOptions = Pick<
  Schemas['ResumeRollingRun'],
  'manual' | 'cutConnections' | 'drainSeconds' | 'timeoutSeconds'
>;

export function Tick(props: {
  label: string;
  isChecked: boolean | undefined;
  onChange: (isChecked: boolean) => void;
}): ReactElement {
  const { label, isChecked = false, onChange } = props;
  return <Checkbox id={useId()} label={label} isChecked={isChecked} onChange={(_event, next) => onChange(next)} />;
}

export function RunOptionFields({
  options,
  onChange,
}: {
  options: RunOptions;
  onChange: (next: RunOptions) => void;
}): ReactElement {
  const minutesField = (name: 'drainSeconds' | 'timeoutSeconds', label: string): ReactElement => {
    const { [name]: seconds, ...others } = options;
    return (
      <TextField
        {...MINUTES}
        label={label}
        pointer={`/${name}`}
        value={seconds === undefined ? '' : String(seconds / 60)}
        onChange={(minutes) =>
          onChange(minutes === '' ? others : { ...others, [name]: Math.round(Number(minutes) * 60) })
        }
      />
    );
  };
  return (
    <>
      <Tick label={t.manual} isChecked={options.manual} onChange={(manual) => onChange({ ...options, manual })} />
      <Tick
        label={t.cutConnections}
        isChecked={options.cutConnections}
        onChange={(cutConnections) => onChange({ ...options, cutConnections })}
      />
      <div className="fields">
        {minutesField('drainSeconds', t.drainMinutes)}
        {minutesField('timeoutSeconds', t.stepMinutes)}
      </div>
    </>
  );
}
