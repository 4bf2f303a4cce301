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
import {
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
  type ReactElement,
  type ReactNode,
  type SyntheticEvent,
} from 'react';
import { ApiProblem, type ProblemFault } from '#libs/api-client/browser';
import { Outdated } from '../../api/outdated.js';
import { texts } from '../../texts/index.js';
import { FieldLabels } from '../field-labels.js';
import { ProblemCard } from '../problem-card.js';
import { EditedContext, faultAt, FaultsContext, faultsOf } from './faults.js';
import { TriedContext, useFieldChecks } from './field-checks.js';

/** One submission of a form. */
export interface Attempt {
  /** The API error that the user chose to override, if any. */
  readonly over: ApiProblem | null;
  /** Whether to only validate the form, without changing anything. */
  readonly dryRun: boolean;
}

export const PLAIN: Attempt = { over: null, dryRun: false };
export const TRIED: Attempt = { over: null, dryRun: true };

export interface FormDialogProps<A> {
  readonly title: string;
  readonly about?: ReactNode;
  readonly submit: string;
  /** False disables the submit button, because input is missing or invalid. */
  readonly isFit?: boolean;
  /** False while required data is still loading. A submission made in the meantime is sent once the data arrives. */
  readonly isReady?: boolean;
  readonly isDanger?: boolean;
  readonly size?: 'small' | 'medium' | 'large';
  readonly send: (attempt: Attempt) => Promise<A>;
  /** Runs a dry run. With it, a field shows its error as soon as the user leaves the field. */
  readonly trial?: (attempt: Attempt) => Promise<unknown>;
  /** The error codes that the user may override, and the text of the button that overrides them. */
  readonly insist?: {
    readonly codes: readonly string[];
    readonly text: string | ((code: string) => string);
    /** Narrows down which errors with these codes may be overridden. */
    readonly only?: (error: ApiProblem) => boolean;
  };
  /** Renders an error in a custom way. Return null for the default rendering. */
  readonly explain?: (error: Error) => ReactElement | null;
  /** Called when the user cancels, and after a successful submission. */
  readonly onClose: () => void;
  readonly onDone?: (answer: A) => void;
  /** If true, a successful submission does not call `onClose`, because another step follows. */
  readonly staysOpen?: boolean;
  readonly extra?: ReactNode;
  /**
   * A field that the user must fill in to enable the submit button. The field stays visible however long the form is.
   */
  readonly last?: ReactElement | false;
  readonly children?: ReactNode;
}

/**
 * A form in a dialog, which is open while it is rendered. An API error is shown with its reason, also at the affected
 * field, and the user's input is kept.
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
  // `isPending` changes only at the next render, which is too late for the second click of a double click.
  const isSending = useRef(false);
  const { mutate, reset, error, isPending } = useMutation({
    onSettled: () => {
      isSending.current = false;
    },
    mutationFn: (over: ApiProblem | null) => send({ over, dryRun: false }),
    onSuccess: (answer) => {
      onDone?.(answer);
      if (props.staysOpen !== true) onClose();
    },
  });
  const sendOnce = useCallback(
    (over: ApiProblem | null): void => {
      if (isSending.current) return;
      isSending.current = true;
      mutate(over);
    },
    [mutate],
  );
  const { trial } = props;
  // A new dry run replaces the field errors of the last submission.
  const checks = useFieldChecks(trial && (() => trial(TRIED)), () => faultsOf(error).length > 0 && reset());
  const [outdated, setOutdated] = useState<readonly ProblemFault[]>([]);
  const faults = faultsOf(error).filter((fault) => !outdated.includes(fault));
  // Without a dry run, nothing else would remove the error of a field that the user has corrected.
  const dropFaultsAt = (pointer: string): void => {
    if (trial !== undefined) return;
    const own = faults.filter((fault) => faultAt([fault], pointer) !== null);
    if (own.length === faults.length) reset();
    else setOutdated([...outdated, ...own]);
  };
  const [isTaken, setTaken] = useState(false);
  const submitForm = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (!isFit || isPending) return;
    checks.onSubmit();
    if (isReady) sendOnce(null);
    else setTaken(true);
  };
  useEffect(() => {
    if (!isTaken) return;
    if (isReady || !isFit) setTaken(false);
    if (isReady && isFit) sendOnce(null);
  }, [isTaken, isReady, isFit, sendOnce]);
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
            <FaultsContext value={faults}>
              <TriedContext value={checks.faults}>
                <EditedContext value={dropFaultsAt}>{props.children}</EditedContext>
              </TriedContext>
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
        {/* Errors appear next to the buttons, because nobody would see them at the end of a long form. */}
        {error !== null && (
          <div className="dialog-error">{props.explain?.(error) ?? <ProblemCard error={error} />}</div>
        )}
      </FieldLabels>
      <ModalFooter>
        {/* After an edit conflict, a plain save would only be refused again. */}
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
            onClick={() => sendOnce(error)}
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
