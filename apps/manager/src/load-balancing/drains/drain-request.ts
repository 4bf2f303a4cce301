import { actions, advise } from '#libs/errors';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { DrainSubject } from './drain.js';
import type { StartDrain } from './drain.dto.js';

const HOLD_MAX_SECONDS = 604_800;

/** Extracts the subject of a request, which must name exactly one kind of subject. */
export function subjectOf({ subject: spec, thenDelete }: StartDrain): DrainSubject {
  const { nodeId, nodeIds, virtualServiceId, realServerId, atOnce } = spec;
  const forms = [nodeId, nodeIds, virtualServiceId ?? realServerId].filter((form) => form !== undefined);
  const hint = 'Send nodeId, or virtualServiceId and realServerId, or nodeIds.';
  if (forms.length !== 1)
    throw invalidInput([{ pointer: '/subject', message: 'must name exactly one kind of subject', hint }]);
  if (atOnce !== undefined && nodeIds === undefined) {
    throw invalidInput([{ pointer: '/subject/atOnce', message: 'applies only to a group of nodes' }]);
  }
  if (nodeId !== undefined) return { nodeId };
  if (nodeIds !== undefined) return { nodeIds, atOnce: atOnce ?? 1 };
  if (virtualServiceId === undefined) {
    throw invalidInput([{ pointer: '/subject/virtualServiceId', message: 'is also required' }]);
  }
  if (realServerId !== undefined) return { virtualServiceId, realServerId };
  if (thenDelete === true) return { virtualServiceId };
  const advice = advise`A whole service can be drained only in order to delete it. To do that, ${actions.repeatWith('thenDelete')}.`;
  throw invalidInput([{ pointer: '/subject/realServerId', message: 'is also required', ...advice }]);
}

/** Allows `thenDelete` only for a real server or a virtual service, and not together with `hold`. */
export function assertMayDelete({ thenDelete, subject, hold }: StartDrain): void {
  if (thenDelete !== true) return;
  const pointer = '/thenDelete';
  if (subject.virtualServiceId === undefined) {
    throw invalidInput([{ pointer, message: 'applies only to a single real server or virtual service' }]);
  }
  if (hold !== undefined) throw invalidInput([{ pointer, message: 'cannot be combined with hold' }]);
}

/** Returns how many seconds empty servers stay out of service. Null means until they are released. */
export function holdSecondsOf({ hold }: StartDrain): number | null {
  if (hold === undefined || hold === 'until-released') return null;
  const seconds = typeof hold === 'object' && hold !== null && 'seconds' in hold ? hold.seconds : null;
  const isAlone = typeof hold === 'object' && hold !== null && Object.keys(hold).length === 1;
  if (
    isAlone &&
    typeof seconds === 'number' &&
    Number.isInteger(seconds) &&
    seconds >= 0 &&
    seconds <= HOLD_MAX_SECONDS
  ) {
    return seconds;
  }
  throw invalidInput([
    { pointer: '/hold', message: `must be "until-released" or {"seconds": 0 … ${HOLD_MAX_SECONDS}}` },
  ]);
}
