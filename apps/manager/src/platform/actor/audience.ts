import { AsyncLocalStorage } from 'node:async_hooks';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { finalize, type Observable } from 'rxjs';
import type { ObservedState } from '#libs/domain';
import { ASK_PROVIDER, messageOf, ownerMessageOf } from '#libs/errors';

/**
 * Marks a request that gets the owner's wording. Background work inherits this context from the request that started
 * it, so `isOpen` turns false with the answer, and that work goes back to the operator's wording.
 */
const ownerRequest = new AsyncLocalStorage<{ isOpen: boolean }>();

/** Whether a customer asks for messages without the cluster's details. This is wording, and not access control. */
export const wantsOwnerWording = ({ actor, headers }: FastifyRequest): boolean =>
  actor?.role === 'customer' && String(headers['prefer']).includes('owner-wording');

/** Lets the code that builds an answer know who will read it. */
export class AudienceInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (!wantsOwnerWording(context.switchToHttp().getRequest<FastifyRequest>())) return next.handle();
    const request = { isOpen: true };
    return ownerRequest.run(request, () => next.handle()).pipe(finalize(() => (request.isOpen = false)));
  }
}

export const isForOwner = (): boolean => ownerRequest.getStore()?.isOpen === true;

/** Chooses the text for the reader of the current answer. Never use it for a text that is stored or cached. */
export const wordFor = <T>(operator: T, owner: T): T => (isForOwner() ? owner : operator);

export const wordError = (thrown: unknown): string => wordFor(messageOf(thrown), ownerMessageOf(thrown));

/** For a condition whose reason comes from the nodes, the owner gets a sentence that follows from the state alone. */
export function wordCondition<T extends { readonly state: ObservedState; readonly reason: string }>(
  condition: T,
  noun: string,
): T {
  if (!isForOwner()) return condition;
  const reasons: Record<ObservedState, string> = {
    up: `The ${noun} is working.`,
    degraded: `The ${noun} works only in part. ${ASK_PROVIDER}`,
    down: `The ${noun} is not available. ${ASK_PROVIDER}`,
    unknown: `The current state of the ${noun} is not known yet.`,
  };
  return { ...condition, reason: reasons[condition.state] };
}
