import { TextArea } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { Field } from './field.js';

interface LinesFieldProps {
  readonly label: string;
  readonly help?: string;
  readonly pointer: string;
  readonly rows?: number;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A multi-line text field. */
export function LinesField({ value, onChange, rows = 2, ...field }: LinesFieldProps): ReactElement {
  return (
    <Field {...field}>
      {({ id, describedBy, isFaulty }) => (
        <TextArea
          id={id}
          rows={rows}
          resizeOrientation="vertical"
          aria-describedby={describedBy}
          validated={isFaulty ? 'error' : 'default'}
          value={value}
          onChange={(_event, next) => onChange(next)}
        />
      )}
    </Field>
  );
}
