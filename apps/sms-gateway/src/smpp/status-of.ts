import { DomainError } from '#libs/errors';
import { STATUS, statusText } from '#libs/smpp';

/** Refuses a request with a status that names the field at fault. */
export class FieldRefusal extends RangeError {
  constructor(readonly status: number) {
    super(statusText(status));
  }
}

/** Converts an error to an SMPP command_status. */
export const statusOf = (error: unknown): number => {
  if (error instanceof FieldRefusal) return error.status;
  if (error instanceof RangeError) return STATUS.submitFailed;
  if (!(error instanceof DomainError)) return STATUS.systemError;
  if (error.code === 'too-many-requests') return STATUS.throttled;
  if (error.code === 'unavailable') return STATUS.systemError;
  switch (error.faults[0]?.pointer) {
    case '/to':
      return STATUS.invalidDestination;
    case '/from':
      return STATUS.invalidSource;
    case '/text':
      return STATUS.invalidMessageLength;
    case '/sendAt':
      return STATUS.invalidSchedule;
    default:
      return STATUS.submitFailed;
  }
};
