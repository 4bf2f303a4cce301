import { Controller, Get, Req, Res } from '@nestjs/common';
import { ApiProperty, ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { Public } from '../../platform/actor/auth.decorators.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { remoteAddressOf } from '../../platform/http/remote-address.js';
import { logInCookieOf, setLogInCookie, setSessionCookie } from '../authentication/session-cookie.js';
import { type Departure, ProviderLogIn, type Refusal } from '../sources/provider-log-in.js';
import { SessionsService } from './sessions.service.js';

const CALLBACK = '/api/v1/sessions/oidc/callback';
const PANEL = '/panel/';

export class LogInProvider {
  /** The label of the provider's login button. Null if no provider is enabled. */
  @ApiProperty({ type: 'string', nullable: true, example: 'Keycloak' })
  name!: string | null;
}

/**
 * Login through an OpenID Connect provider. These routes redirect the browser, so errors are shown on the login page.
 */
@ApiTags('sessions')
@Controller('api/v1/sessions/oidc')
export class ProviderSessionsController {
  constructor(
    private readonly provider: ProviderLogIn,
    private readonly sessions: SessionsService,
  ) {}

  /** Shows whether login through an OpenID Connect provider is enabled, and the provider's name. */
  @Get()
  @Public()
  @Shows(LogInProvider)
  @Refuses()
  async show(): Promise<LogInProvider> {
    return { name: await this.provider.label() };
  }

  /** Redirects the browser to the provider. */
  @Get('start')
  @Public()
  @ApiResponse({ status: 302, description: 'Redirect to the login page of the provider.' })
  @Refuses('not-found')
  async start(@Req() request: FastifyRequest, @Res({ passthrough: true }) reply: FastifyReply): Promise<void> {
    if ((await this.provider.label()) === null)
      throw new DomainError('not-found', 'No OpenID Connect provider is enabled.');
    const departure = await this.provider.begin(`${request.protocol}://${request.host}${CALLBACK}`);
    depart(request, reply, departure);
  }

  /** Receives the browser back from the provider and opens a cookie session. */
  @Get('callback')
  @Public()
  @ApiResponse({ status: 302, description: 'Redirect to the panel. After a failure, its login page shows the reason.' })
  @Refuses('not-found')
  async callback(@Req() request: FastifyRequest, @Res({ passthrough: true }) reply: FastifyReply): Promise<void> {
    if ((await this.provider.label()) === null)
      throw new DomainError('not-found', 'No OpenID Connect provider is enabled.');
    const kept = logInCookieOf(request);
    const outside = await this.provider.finish(kept, new URL(request.url, 'http://manager.invalid').search);
    if (typeof outside !== 'string' && 'to' in outside) {
      depart(request, reply, outside);
      return;
    }
    setLogInCookie(request, reply, '', new Date(0));
    if (typeof outside === 'string') {
      refuse(reply, outside);
      return;
    }
    const userAgent = request.headers['user-agent'] ?? '';
    const caller = { remoteAddress: remoteAddressOf(request), traceId: request.traceId ?? '', userAgent };
    const opened = await this.sessions.logInFromProvider(outside, caller);
    if (typeof opened === 'string') {
      refuse(reply, opened);
      return;
    }
    setSessionCookie(request, reply, opened.token, opened.session.expiresAt);
    redirect(reply, PANEL);
  }
}

function depart(request: FastifyRequest, reply: FastifyReply, departure: Departure | Refusal): void {
  if (typeof departure === 'string') {
    refuse(reply, departure);
    return;
  }
  setLogInCookie(request, reply, departure.kept, departure.expiresAt);
  redirect(reply, departure.to);
}

const redirect = (reply: FastifyReply, to: string): void =>
  void reply.status(302).header('location', to).header('cache-control', 'no-store');

const refuse = (reply: FastifyReply, why: Refusal): void => redirect(reply, `${PANEL}?refused=${why}`);
