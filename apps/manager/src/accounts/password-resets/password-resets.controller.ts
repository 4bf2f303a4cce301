import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import type { Caller } from '../../access/authentication/authenticator.js';
import { Public } from '../../platform/actor/auth.decorators.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { remoteAddressOf } from '../../platform/http/remote-address.js';
import { PasswordResetView, RequestPasswordReset, ResetPassword } from './password-reset.dto.js';
import { PasswordResets } from './password-resets.service.js';

const BAD_BODY = ['invalid-input', 'malformed-json', 'payload-too-large', 'unsupported-media-type'] as const;

const readCaller = (request: FastifyRequest): Caller => ({
  remoteAddress: remoteAddressOf(request),
  traceId: request.traceId ?? '',
});

@ApiTags('sessions')
@Controller('api/v1/password-resets')
export class PasswordResetsController {
  constructor(private readonly resets: PasswordResets) {}

  /** Mails a customer a link that resets the password. */
  @Post()
  @Public()
  @HttpCode(204)
  @ApiResponse({ status: 204, description: 'The response is the same whether or not the user exists.' })
  @Refuses(...BAD_BODY, 'conflict')
  async create(@Body() input: RequestPasswordReset, @Req() request: FastifyRequest): Promise<void> {
    await this.resets.request(input.user, readCaller(request));
  }

  /** Sets a new password with the secret of a link, and ends the user's sessions. */
  @Post('completion')
  @Public()
  @HttpCode(200)
  @Shows(PasswordResetView)
  @Refuses(...BAD_BODY, 'not-found')
  async complete(@Body() input: ResetPassword, @Req() request: FastifyRequest): Promise<PasswordResetView> {
    return { userName: await this.resets.complete(input, readCaller(request)) };
  }
}
