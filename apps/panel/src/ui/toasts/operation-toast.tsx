import { Alert, AlertActionCloseButton, Progress } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useEffect, useState, type ComponentType, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { inFieldWords, withHint } from '../advice.js';
import type { OfferProps } from './toast.js';

type Operation = Schemas['OperationView'];

const POLL_MS = 500;
/** A success toast closes after this time. A failure or a warning stays until the user closes it. */
const LINGER_MS = 4_000;
/** The toast of a longer operation, such as a drain, is hidden until it ends. The header or the site still shows it. */
const WATCHED_MS = 10_000;
const VARIANTS = { running: 'info', succeeded: 'success', failed: 'danger', cancelled: 'warning' } as const;

/** Returns the operation's current state, polling until it has ended. */
export function useOperation(operation: Operation): Operation {
  const { data } = useQuery({
    queryKey: ['operations', operation.id],
    queryFn: () => answerOf(api.GET('/api/v1/operations/{id}', { params: { path: { id: operation.id } } })),
    initialData: operation,
    refetchInterval: ({ state }) => (state.data?.finishedAt === null ? POLL_MS : false),
  });
  return data;
}

interface OperationToastProps {
  readonly operation: Operation;
  readonly Offer?: ComponentType<OfferProps> | undefined;
  readonly onClose: () => void;
}

/** Shows an operation's current step and progress, and then its result. */
export function OperationToast({ operation, Offer, onClose }: OperationToastProps): ReactElement | null {
  const { id, title, state, percent, steps, error, warning } = useOperation(operation);
  // An operation that a user cancelled is not shown as a failure.
  const how = error?.code === 'cancelled' ? 'cancelled' : state;
  const step = steps.find((one) => one.state === 'running') ?? steps.find((one) => one.state === 'pending');
  const isCustomer = useIsCustomer();
  const [isHeld, hold] = useState(false);
  useEffect(() => {
    if (state !== 'succeeded' || warning !== null || isHeld) return;
    const timer = window.setTimeout(onClose, LINGER_MS);
    return () => window.clearTimeout(timer);
  }, [state, warning, isHeld, onClose]);
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const timer = window.setTimeout(() => setLong(true), WATCHED_MS);
    return () => window.clearTimeout(timer);
  }, []);
  if (isLong && state === 'running') return null;
  return (
    <Alert
      variant={warning === null ? VARIANTS[how] : 'warning'}
      title={title}
      actionClose={<AlertActionCloseButton onClose={onClose} />}
      actionLinks={
        !isCustomer && (
          <>
            {Offer !== undefined && state === 'succeeded' && <Offer operationId={id} hold={hold} />}
            <Link to="/operations/$operationId" params={{ operationId: id }}>
              {texts.toasts.show}
            </Link>
          </>
        )
      }
    >
      {state === 'running' && (
        <Progress
          aria-label={title}
          size="sm"
          value={percent}
          {...(step === undefined || isCustomer ? {} : { title: step.title })}
        />
      )}
      {how !== 'running' && <p>{warning === null ? texts.toasts.ended[how] : texts.toasts.stillPending}</p>}
      {warning !== null && !isCustomer && <p>{warning}</p>}
      {error !== null && <p>{withHint(inFieldWords(error.message), error)}</p>}
    </Alert>
  );
}
