import { applyDecorators, createParamDecorator, SetMetadata, type ExecutionContext, type Type } from '@nestjs/common';
import { ApiBearerAuth, ApiExtension } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import type { Actor } from './actor.js';
import type { GrantedThing } from './granted-object.js';
import type { Scope } from './scopes.js';

export const REQUIRED_SCOPE = 'directorate:required-scope';
export const ANY_SCOPE = 'any';
export const GRANTED_BY = 'directorate:granted-by';
export const OPEN_TO_CUSTOMERS = 'directorate:open-to-customers';
export const ONE_TIME_PASSWORD = 'directorate:one-time-password';

/**
 * Requires one of these scopes for a route or controller. A route that has none of the decorators from this file is
 * refused to everyone.
 */
export function RequireScope(...scopes: readonly [Scope, ...Scope[]]): MethodDecorator & ClassDecorator {
  return applyDecorators(
    SetMetadata(REQUIRED_SCOPE, scopes),
    ApiBearerAuth(),
    ApiExtension('x-required-scopes', scopes),
  );
}

/**
 * Names the provider that finds which object a request is about. It is needed for routes whose path does not contain
 * the object's ID. The user's grants are checked against that object.
 */
export function GrantedBy(thing: Type<GrantedThing>): ClassDecorator & MethodDecorator {
  return SetMetadata(GRANTED_BY, thing);
}

/** Ignores grants, for routes that address one object but also affect others. */
export function ByRoleOnly(): ClassDecorator {
  return SetMetadata(GRANTED_BY, null);
}

/** Opens a route to customers, who lack its scope. The route itself must hide what belongs to others. */
export function OpenToCustomers(): MethodDecorator {
  return SetMetadata(OPEN_TO_CUSTOMERS, true);
}

/** Opens a route to every authenticated caller, whatever their scopes. */
export function AnyScope(): MethodDecorator & ClassDecorator {
  return applyDecorators(
    SetMetadata(REQUIRED_SCOPE, ANY_SCOPE),
    ApiBearerAuth(),
    ApiExtension('x-required-scopes', []),
  );
}

/** Opens a route to users who still have a one-time password. All other routes refuse them. */
export function WithOneTimePassword(): MethodDecorator {
  return SetMetadata(ONE_TIME_PASSWORD, true);
}

/** Opens a route to unauthenticated callers. */
export function Public(): MethodDecorator & ClassDecorator {
  return SetMetadata(REQUIRED_SCOPE, null);
}

declare module 'fastify' {
  interface FastifyRequest {
    actor?: Actor;
    traceId?: string;
  }
}

/** The authenticated actor of the request. */
export const CurrentActor = createParamDecorator((_data: unknown, context: ExecutionContext): Actor => {
  const { actor } = context.switchToHttp().getRequest<FastifyRequest>();
  if (actor === undefined) throw new Error('A route asks for the actor without requiring one');
  return actor;
});
