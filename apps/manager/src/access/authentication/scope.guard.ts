import { type CanActivate, type ExecutionContext, Injectable, type Type } from '@nestjs/common';
import { ModuleRef, Reflector } from '@nestjs/core';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { AuditService } from '../../records/audit/audit.service.js';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import {
  ANY_SCOPE,
  GRANTED_BY,
  ONE_TIME_PASSWORD,
  OPEN_TO_CUSTOMERS,
  REQUIRED_SCOPE,
} from '../../platform/actor/auth.decorators.js';
import { grantedObject, type GrantedThing } from '../../platform/actor/granted-object.js';
import { AccessWatch } from './access-watch.js';
import { assertOwnPassword } from './one-time-password.js';
import { nameRefusedAction } from './refused-action.js';
import type { Scope } from '../../platform/actor/scopes.js';

const READ_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);

/**
 * Enforces the route's scope decorator. A route that has no scope decorator is closed to everyone. A refused change is
 * written to the audit log.
 */
@Injectable()
export class ScopeGuard implements CanActivate {
  constructor(
    private readonly reflector: Reflector,
    private readonly audit: AuditService,
    private readonly modules: ModuleRef,
    private readonly access: AccessWatch,
  ) {}

  async canActivate(context: ExecutionContext): Promise<boolean> {
    const targets = [context.getHandler(), context.getClass()];
    const required = this.reflector.getAllAndOverride<readonly Scope[] | typeof ANY_SCOPE | null | undefined>(
      REQUIRED_SCOPE,
      targets,
    );
    if (required === null) return true;
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const { actor, method } = request;
    if (actor === undefined) throw new DomainError('unauthenticated', 'No credentials were sent.');
    if (this.reflector.get<true | undefined>(ONE_TIME_PASSWORD, context.getHandler()) !== true)
      assertOwnPassword(actor);
    if (required === undefined) throw new DomainError('forbidden', 'This route is closed.');
    if (required === ANY_SCOPE || (await this.isAdmitted(actor, required, context))) {
      this.watchRequest(actor, required, context);
      return true;
    }
    if (!READ_METHODS.has(method)) await this.record(actor, request);
    const who = actor.tokenName === null ? `User ${actor.userName} (${actor.role})` : `Token ${actor.tokenName}`;
    throw new DomainError('forbidden', `${who} lacks the scope ${required.join(' or ')}.`, {
      hint: 'Ask an admin for a role, a grant or a token with this scope.',
      forOwner: `You have no access to this. ${ASK_PROVIDER}`,
    });
  }

  private async isAdmitted(actor: Actor, required: readonly Scope[], context: ExecutionContext): Promise<boolean> {
    if (required.some((scope) => mayDo(actor, scope, null))) return true;
    if (actor.role === 'customer' && this.reflector.get(OPEN_TO_CUSTOMERS, context.getHandler()) === true) return true;
    if (actor.grants.size === 0) return false;
    const object = await this.objectOf(context, context.switchToHttp().getRequest<FastifyRequest>());
    return required.some((scope) => mayDo(actor, scope, object));
  }

  /** Cuts off an event stream, a file transfer or any other long request once its caller would be refused. */
  private watchRequest(actor: Actor, required: readonly Scope[] | typeof ANY_SCOPE, context: ExecutionContext): void {
    const { raw } = context.switchToHttp().getResponse<FastifyReply>();
    const stop = this.access.watch({
      credential: actor,
      isOver: () => raw.destroyed || raw.writableFinished,
      isEntitled: (current) => required === ANY_SCOPE || this.isAdmitted(current, required, context),
      end: () => raw.destroy(),
    });
    raw.once('close', stop);
  }

  /** Returns the name under which grants refer to the object of this request. */
  private objectOf(context: ExecutionContext, request: FastifyRequest): Promise<string | null> | string | null {
    const thing = this.reflector.getAllAndOverride<Type<GrantedThing> | null | undefined>(GRANTED_BY, [
      context.getHandler(),
      context.getClass(),
    ]);
    if (thing === null) return null;
    return thing === undefined
      ? grantedObject(request.url)
      : this.modules.get(thing, { strict: false }).findObject(request);
  }

  private async record(actor: Actor, { method, routeOptions, params }: FastifyRequest): Promise<void> {
    const { action, type } = nameRefusedAction(method, routeOptions.url ?? '');
    const [given = ''] = Object.values(params as Record<string, string>);
    // The request has not been validated yet, so its path can contain anything.
    const id = /^\w{1,26}$/.test(given) ? given : '';
    const subject = { type, id, name: (await this.audit.findSubjectName(type, id)) ?? id };
    await this.audit.refused({ actor, action, subject, result: 'forbidden' });
  }
}
