import { FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useState, type ReactElement, type ReactNode } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import { Field } from '../ui/dialogs/field.js';
import { FormDialog } from '../ui/dialogs/form-dialog.js';
import { OUTDATED } from './both.js';
import { useChanges } from './changes.js';
import { Conflict } from './conflict.js';
import { asOfNow, type ChangeAnswer, type Edit } from './edits.js';

const t = texts.changes;
const WITHIN = [0, 60, 300, 900] as const;

/** Whether a change goes back by itself when nobody confirms it: for changes that may cut off the one who makes them. */
export function ConfirmWithin({
  seconds,
  onChange,
}: {
  seconds: number;
  onChange: (seconds: number) => void;
}): ReactElement {
  return (
    <Field label={t.within} help={t.withinHelp}>
      {({ id, describedBy }) => (
        <FormSelect
          id={id}
          value={seconds}
          aria-describedby={describedBy}
          onChange={(_event, value) => onChange(Number(value))}
        >
          {WITHIN.map((value) => (
            <FormSelectOption key={value} value={value} label={t.withinChoices[value]} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}

export const withinOf = (seconds: number): { confirmWithinSeconds?: number } =>
  seconds === 0 ? {} : { confirmWithinSeconds: seconds };

interface EditDialogProps {
  readonly title: string;
  readonly about?: string;
  readonly submit: string;
  readonly isFit?: boolean;
  readonly isDanger?: boolean;
  /** The change as the form says it now. */
  readonly edit: () => Edit;
  readonly onClose: () => void;
  readonly onDone?: (answer: ChangeAnswer | null) => void;
  readonly children?: ReactNode;
}

/**
 * A form of one change of load balancing: applied with the wished safety, or collected with others. Who was slower than somebody else
 * sees what they changed, and can have both.
 */
export function EditDialog({ edit, submit, children, ...dialog }: EditDialogProps): ReactElement {
  const { isCollecting, make } = useChanges();
  const [within, setWithin] = useState(0);
  const send = async (over: string | null): Promise<ChangeAnswer | null> => {
    const wish = over === OUTDATED ? await asOfNow(edit()) : edit();
    return make(wish, { ...withinOf(within), ...(over === 'blast-radius' ? { confirmBlastRadius: true } : {}) });
  };
  return (
    <FormDialog
      {...dialog}
      submit={isCollecting ? t.collect : submit}
      insist={{ codes: ['blast-radius', OUTDATED], text: (code) => (code === OUTDATED ? t.both : t.insist) }}
      explain={(error) => {
        const wish = edit();
        return error instanceof ApiProblem && error.code === OUTDATED && 'id' in wish ? (
          <Conflict id={wish.id} />
        ) : null;
      }}
      send={(_isMeant, over) => send(over)}
    >
      {children}
      {!isCollecting && <ConfirmWithin seconds={within} onChange={setWithin} />}
    </FormDialog>
  );
}
