import { Inject, Injectable, Logger, type OnApplicationShutdown } from '@nestjs/common';
import { Redis } from 'ioredis';
import { type ClientOptions, redisPlace } from './redis-place.js';
import { Complaints } from '#libs/nest-kit';
import { MANAGER_CONFIG, type ManagerConfig } from '../config/manager-config.js';

const RECONNECT_MS = 200;
const ANSWER_MS = 5000;

/**
 * Opens Redis connections that reconnect automatically. While Redis is down, commands fail at once instead of being
 * queued.
 */
@Injectable()
export class RedisConnections implements OnApplicationShutdown {
  private readonly complaints = new Complaints(new Logger('Redis'));
  private readonly open: Redis[] = [];

  constructor(@Inject(MANAGER_CONFIG) private readonly config: ManagerConfig) {}

  connect(purpose: string, options: ClientOptions = {}): Redis {
    const redis = new Redis({
      ...redisPlace(this.config.redis),
      connectionName: `manager-${purpose}`,
      connectTimeout: ANSWER_MS,
      commandTimeout: ANSWER_MS,
      enableOfflineQueue: false,
      autoResendUnfulfilledCommands: false,
      // A lost connection fails the commands on it at once.
      maxRetriesPerRequest: 0,
      retryStrategy: () => RECONNECT_MS,
      ...options,
    });
    redis.on('error', (error: Error) => this.complaints.warn(`Connection lost: ${error.message}`));
    redis.on('ready', () => this.complaints.clear());
    this.open.push(redis);
    return redis;
  }

  onApplicationShutdown(): void {
    for (const redis of this.open) redis.disconnect();
  }
}
