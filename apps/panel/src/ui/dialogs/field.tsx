import { FormGroup, FormHelperText, HelperText, HelperTextItem, TextInput } from '@patternfly/react-core';
import { useContext, useId, type ReactElement, type ReactNode } from 'react';
import { texts } from '../../texts/index.js';
import { useLabelAt } from '../field-labels.js';
import { EditedContext, useFault } from './faults.js';
import { useFieldCheck } from './field-checks.js';

interface FieldProps {
  readonly label: string;
  readonly help?: ReactNode;
  /** The field's JSON Pointer in the API, such as `/spec/address`. API errors for that pointer are shown here. */
  readonly pointer?: string;
  /** An error that the panel detected without calling the API. */
  readonly fault?: string | null;
  readonly isRequired?: boolean;
  readonly children: (control: { id: string; describedBy: string; isFaulty: boolean }) => ReactNode;
}

/** A form control with its label, help text and error message. */
export function Field({ label, help, pointer, fault = null, isRequired = false, children }: FieldProps): ReactElement {
  const id = useId();
  useLabelAt(pointer, label);
  const refused = useFault(pointer);
  const tried = useFieldCheck(pointer);
  const wrong = fault ?? refused ?? tried.fault;
  const onEdited = useContext(EditedContext);
  const onChange = (): void => {
    tried.onChange();
    if (pointer !== undefined && refused !== null) onEdited(pointer);
  };
  const describedBy = `${id}-help`;
  return (
    <FormGroup label={label} fieldId={id} isRequired={isRequired} onChange={onChange}>
      {children({ id, describedBy, isFaulty: wrong !== null })}
      {(wrong !== null || help !== undefined) && (
        <FormHelperText id={describedBy}>
          <HelperText>
            {wrong !== null && <HelperTextItem variant="error">{wrong}</HelperTextItem>}
            {help !== undefined && <HelperTextItem>{help}</HelperTextItem>}
          </HelperText>
        </FormHelperText>
      )}
    </FormGroup>
  );
}

interface TextFieldProps extends Omit<FieldProps, 'children'> {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly type?: 'text' | 'number' | 'password' | 'email' | 'url' | 'search' | 'date' | 'datetime-local';
  readonly min?: number;
  readonly max?: number;
  readonly placeholder?: string;
  readonly autoComplete?: string;
  readonly autoFocus?: boolean;
}

export function TextField({
  value,
  onChange,
  type = 'text',
  min,
  max,
  placeholder,
  // Browsers ignore `off` for passwords, and would fill in the user's own.
  autoComplete = type === 'password' ? 'new-password' : 'off',
  autoFocus,
  ...field
}: TextFieldProps): ReactElement {
  const isBeyond = min !== undefined && value !== '' && (Number(value) < min || Number(value) > (max ?? Infinity));
  return (
    <Field {...field} fault={field.fault ?? (isBeyond ? texts.dialogs.range(min, max) : null)}>
      {({ id, describedBy, isFaulty }) => (
        <TextInput
          id={id}
          type={type}
          value={value}
          autoComplete={autoComplete}
          aria-describedby={describedBy}
          validated={isFaulty ? 'error' : 'default'}
          isRequired={field.isRequired === true}
          onChange={(_event, next) => onChange(next)}
          {...(min === undefined ? {} : { min })}
          {...(max === undefined ? {} : { max })}
          {...(placeholder === undefined ? {} : { placeholder })}
          {...(autoFocus === true ? { autoFocus } : {})}
        />
      )}
    </Field>
  );
}
