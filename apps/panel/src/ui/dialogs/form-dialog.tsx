import {
  Button,
  Form,
  HelperText,
  HelperTextItem,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
} from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useId, useState, type ReactElement, type ReactNode, type SyntheticEvent } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { Outdated } from '../../api/outdated.js';
import { texts } from '../../texts/index.js';
import { FieldLabels } from '../field-labels.js';
import { ProblemCard } from '../problem-card.js';
import { FaultsContext, faultsOf } from './faults.js';
import { TriedContext, useFieldChecks } from './field-checks.js';

/** One sending of a form. */
export interface Attempt {
  /** The refusal that the user has overruled. */
  readonly over: ApiProblem | null;
  /** Only tried, to hear what is wrong. */
  readonly dryRun: boolean;
}

export const PLAIN: Attempt = { over: null, dryRun: false };
export const TRIED: Attempt = { over: null, dryRun: true };

export interface FormDialogProps<A> {
  readonly title: string;
  readonly about?: ReactNode;
  readonly submit: string;
  /** False: the button waits for what is missing. */
  readonly isFit?: boolean;
  /** False: what has to be known first is on its way; what is sent meanwhile goes as soon as that is there. */
  readonly isReady?: boolean;
  readonly isDanger?: boolean;
  readonly size?: 'small' | 'medium' | 'large';
  readonly send: (attempt: Attempt) => Promise<A>;
  /** Tries it without changing anything; with this, a field says what is wrong as soon as it is left. */
  readonly trial?: (attempt: Attempt) => Promise<unknown>;
  /** Refusals that the user may overrule, by code, and the text of the button that does it. */
  readonly insist?: {
    readonly codes: readonly string[];
    readonly text: string | ((code: string) => string);
    /** Of these refusals only such ones. */
    readonly only?: (error: ApiProblem) => boolean;
  };
  /** Shows a refusal in its own way; null: as all others. */
  readonly explain?: (error: Error) => ReactElement | null;
  /** Called when it is given up, and after it was done. */
  readonly onClose: () => void;
  readonly onDone?: (answer: A) => void;
  readonly extra?: ReactNode;
  /** The field that the button waits for: it stays in sight, however long the rest is. */
  readonly last?: ReactElement | false;
  readonly children?: ReactNode;
}

/**
 * A form in a dialog; shown while it is rendered. A refusal is shown with its reason, at the field too, and what was
 * typed stays.
 */
export function FormDialog<A>(props: FormDialogProps<A>): ReactElement {
  const {
    title,
    about,
    submit,
    isFit = true,
    isReady = true,
    isDanger = false,
    size = 'medium',
    last = false,
    send,
    insist,
    onClose,
    onDone,
  } = props;
  const id = useId();
  const [labels] = useState(() => new Map<string, string>());
  const { mutate, reset, error, isPending } = useMutation({
    mutationFn: (over: ApiProblem | null) => send({ over, dryRun: false }),
    onSuccess: (answer) => {
      onDone?.(answer);
      onClose();
    },
  });
  const { trial } = props;
  // What was refused at a field is told anew by the trial.
  const checks = useFieldChecks(trial && (() => trial(TRIED)), () => faultsOf(error).length > 0 && reset());
  const [isTaken, setTaken] = useState(false);
  const submitForm = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (!isFit || isPending) return;
    checks.onSubmit();
    if (isReady) mutate(null);
    else setTaken(true);
  };
  useEffect(() => {
    if (!isTaken) return;
    if (isReady || !isFit) setTaken(false);
    if (isReady && isFit) mutate(null);
  }, [isTaken, isReady, isFit, mutate]);
  const mayInsist =
    error instanceof ApiProblem && insist?.codes.includes(error.code) === true && (insist.only?.(error) ?? true);
  const isOvertaken = mayInsist && error instanceof Outdated;
  const change = (): void => {
    setTaken(false);
    checks.onChange();
  };
  return (
    <Modal isOpen variant={size} onClose={onClose} aria-labelledby={`${id}-title`} aria-describedby={`${id}-body`}>
      <ModalHeader
        title={title}
        labelId={`${id}-title`}
        {...(about === undefined ? {} : { description: about })}
        {...(isDanger ? { titleIconVariant: 'danger' as const } : {})}
      />
      <FieldLabels value={labels}>
        <ModalBody id={`${id}-body`}>
          <Form id={`${id}-form`} onSubmit={submitForm} onChange={change} onBlur={checks.onBlur} noValidate>
            <FaultsContext value={faultsOf(error)}>
              <TriedContext value={checks.faults}>{props.children}</TriedContext>
            </FaultsContext>
          </Form>
        </ModalBody>
        {(last !== false || isTaken) && (
          <Form className="dialog-last" onSubmit={submitForm} onChange={change} noValidate>
            {last}
            {isTaken && (
              <HelperText role="status">
                <HelperTextItem>{texts.dialogs.waits}</HelperTextItem>
              </HelperText>
            )}
          </Form>
        )}
        {/* Beside what was pressed: at the end of a long form nobody would see it. */}
        {error !== null && (
          <div className="dialog-error">{props.explain?.(error) ?? <ProblemCard error={error} />}</div>
        )}
      </FieldLabels>
      <ModalFooter>
        {/* After somebody else's change, saving again would only be refused again. */}
        {!isOvertaken && (
          <Button
            type="submit"
            form={`${id}-form`}
            variant={isDanger ? 'danger' : 'primary'}
            isLoading={isPending || isTaken}
            isDisabled={!isFit || isPending}
          >
            {submit}
          </Button>
        )}
        {mayInsist && (
          <Button
            variant={isOvertaken && !isDanger ? 'primary' : 'danger'}
            isDisabled={!isFit || !isReady || isPending}
            onClick={() => mutate(error)}
          >
            {typeof insist.text === 'string' ? insist.text : insist.text(error.code)}
          </Button>
        )}
        {props.extra}
        <Button variant="link" onClick={onClose}>
          {texts.common.cancel}
        </Button>
      </ModalFooter>
    </Modal>
  );
}
