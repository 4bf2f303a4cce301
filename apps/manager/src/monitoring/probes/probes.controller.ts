import { Controller, Get, Inject, Res } from '@nestjs/common';
import { ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Redis } from 'ioredis';
import { VERSION } from '#libs/config';
import { Public } from '../../platform/actor/auth.decorators.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Shows } from '../../platform/http/openapi.js';
import { RedisConnections } from '../../platform/redis/redis-connections.js';
import { LiveView, ReadyView } from './probes.dto.js';
import { WriteProbe } from './write-probe.js';

const PATIENCE_MS = 2000;

/** Health endpoints for load balancers and process supervisors. They need no login. */
@ApiTags('probes')
@Public()
@Controller()
export class ProbesController {
  private readonly redis: Redis;

  constructor(
    @Inject(RedisConnections) connections: RedisConnections,
    private readonly transactor: Transactor,
    private readonly writeProbe: WriteProbe,
  ) {
    this.redis = connections.connect('probes');
  }

  /** Reports that the manager process is responding. */
  @Get('livez')
  @Shows(LiveView)
  live(): LiveView {
    return { status: 'live' };
  }

  /** Reports whether the manager is ready to serve requests. The status is 503 if it is not. */
  @Get('readyz')
  @Shows(ReadyView)
  @ApiResponse({ status: 503, description: 'The manager is not ready. The body has the same format.', type: ReadyView })
  async ready(@Res({ passthrough: true }) reply: FastifyReply): Promise<ReadyView> {
    const [database, queue] = await Promise.all([
      outcomeOf(this.transactor.reader.query('SELECT 1 FROM cluster')),
      outcomeOf(this.redis.ping()),
    ]);
    const writes = this.writeProbe.refusal() === null ? 'ok' : 'failing';
    const status = database === 'ok' && writes === 'ok' && queue === 'ok' ? 'ready' : 'not-ready';
    if (status === 'not-ready') void reply.status(503);
    return { status, role: 'active', database, writes, queue, version: VERSION };
  }
}

async function outcomeOf(work: Promise<unknown>): Promise<'ok' | 'unreachable'> {
  let timer: NodeJS.Timeout | undefined;
  const patience = new Promise<'unreachable'>((resolve) => {
    timer = setTimeout(() => resolve('unreachable'), PATIENCE_MS);
  });
  const outcome = work.then(
    () => 'ok' as const,
    () => 'unreachable' as const,
  );
  return Promise.race([outcome, patience]).finally(() => clearTimeout(timer));
}
