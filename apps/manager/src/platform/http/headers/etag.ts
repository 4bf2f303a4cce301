import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { actions, advise, DomainError } from '#libs/errors';

/** The condition in an If-Match header: any revision, or one of these entity tags. */
export type Precondition = { readonly kind: 'any' } | { readonly kind: 'tags'; readonly tags: readonly string[] };

/** The strong entity tag of a revision (RFC 9110, 8.8.3). */
export const etagOf = (revision: number): string => `"${revision}"`;

/**
 * Parses If-Match. A write without it is refused with 428, so that nobody overwrites a change they have not seen. Weak
 * and unquoted tags are accepted, because compressing proxies weaken tags and people omit the quotes.
 */
export function preconditionOf(header: string | undefined): Precondition {
  if (header === undefined || header.trim() === '') {
    throw new DomainError(
      'precondition-required',
      'This change requires the If-Match header.',
      advise`${actions.sendHeader('If-Match')}.`,
    );
  }
  if (header.trim() === '*') return { kind: 'any' };
  return { kind: 'tags', tags: tagsIn(header) };
}

const tagsIn = (header: string): string[] =>
  header.split(',').map((tag) => tag.trim().replace(/^W\//, '').replace(/^\d+$/, '"$&"'));

/** Whether If-None-Match (RFC 9110, 13.1.2) contains the object's current tag. */
export const isKnown = (header: string | undefined, etag: string): boolean =>
  header !== undefined && (header.trim() === '*' || tagsIn(header).includes(etag));

/** Refuses the change with 412 if the object has changed since the caller read it. */
export function assertMatches(precondition: Precondition, revision: number): void {
  if (precondition.kind === 'any' || precondition.tags.includes(etagOf(revision))) return;
  throw new DomainError(
    'precondition-failed',
    `The object has changed since you read it and is now at revision ${revision}.`,
    advise`${actions.reload()}, then repeat your change.`,
  );
}

/** The precondition of a PUT, PATCH or DELETE. */
export const IfMatch = createParamDecorator((_data: unknown, context: ExecutionContext): Precondition => {
  const { headers } = context.switchToHttp().getRequest<FastifyRequest>();
  return preconditionOf(headers['if-match']);
});
