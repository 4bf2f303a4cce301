import { Controller, Get, Inject, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { SMS_CONFIGURATION_HEADER } from '#libs/contracts';
import { tryAgain } from '../intake/intake.js';

export const HEALTH = Symbol('Health');
export type Health = () => {
  /** Why the gateway refuses messages now, or null if it accepts them. */
  readonly refusal: string | null;
  /** The digest of the configuration that is in force. Null while a link of that configuration is starting. */
  readonly configuration: string | null;
};

/** Answers the directors' health checks, and the agent's question whether a change is in force. */
@Controller('health')
export class HealthController {
  constructor(@Inject(HEALTH) private readonly health: Health) {}

  @Get()
  read(@Res({ passthrough: true }) reply: FastifyReply): { state: 'serving' } {
    const { refusal, configuration } = this.health();
    if (configuration !== null) void reply.header(SMS_CONFIGURATION_HEADER, configuration);
    if (refusal !== null) throw tryAgain(refusal);
    return { state: 'serving' };
  }
}
