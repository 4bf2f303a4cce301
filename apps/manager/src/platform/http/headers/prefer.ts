import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';

export const LONGEST_WAIT_SECONDS = 60;

/** The wait time in seconds from a Prefer header (RFC 7240, `wait=N`): 0 if absent, and at most 60. */
export function waitSecondsOf(header: string | undefined): number {
  const wait = /(?:^|[,;\s])wait\s*=\s*"?(\d{1,6})"?(?=$|[,;\s])/i.exec(header ?? '')?.[1];
  return wait === undefined ? 0 : Math.min(Number(wait), LONGEST_WAIT_SECONDS);
}

/** How many seconds the caller is willing to wait for the operation to finish. */
export const PreferWait = createParamDecorator((_data: unknown, context: ExecutionContext): number => {
  const { prefer } = context.switchToHttp().getRequest<FastifyRequest>().headers;
  return waitSecondsOf(Array.isArray(prefer) ? prefer.join(', ') : prefer);
});
