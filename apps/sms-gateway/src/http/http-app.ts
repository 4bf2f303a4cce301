import { type DynamicModule, type LoggerService, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply } from 'fastify';
import { findEncodingFault, findJsonExcess, MEBIBYTE } from '#libs/nest-kit';
import { Credentials } from '../accounts/credentials.js';
import { routeCompatibleApis } from '../compatible/routes.js';
import { Configuration } from '../configuration/configuration.js';
import type { Intake } from '../intake/intake.js';
import { Received } from '../received/received.js';
import { parseExactJson } from '../shared/exact-json.js';
import { MessageStore } from '../spool/message-store.js';
import { HEALTH, type Health, HealthController } from './health.controller.js';
import { InboxController } from './inbox.controller.js';
import { MessagesController } from './messages.controller.js';
import { ProblemFilter } from './problem.filter.js';
import { ReceiptsController } from './receipts.controller.js';
import { routeSending } from './send-messages.js';

export interface HttpParts {
  readonly credentials: Credentials;
  readonly intake: Intake;
  readonly store: MessageStore;
  readonly configuration: Configuration;
  readonly received: Received;
  readonly health: Health;
}

export const BODY_LIMIT_BYTES = 4 * MEBIBYTE;
/** How long an idle connection stays open. This is longer than clients usually pause between two requests. */
const KEEP_ALIVE_MS = 65_000;

@Module({})
class HttpModule {
  static with({ credentials, store, configuration, received, health }: HttpParts): DynamicModule {
    return {
      module: HttpModule,
      controllers: [MessagesController, InboxController, ReceiptsController, HealthController],
      providers: [
        { provide: Credentials, useValue: credentials },
        { provide: MessageStore, useValue: store },
        { provide: Configuration, useValue: configuration },
        { provide: Received, useValue: received },
        { provide: HEALTH, useValue: health },
      ],
    };
  }
}

/**
 * Refuses a JSON body with millions of values without parsing it. The limit is needed because a body is parsed before
 * its sender is authenticated.
 */
function limitJsonBodies(server: FastifyInstance): void {
  const parse = server.getDefaultJsonParser('error', 'error');
  server.removeContentTypeParser('application/json');
  server.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    const [text, isReceipt] = [body.toString(), request.url.startsWith('/receipts/')];
    // A provider cannot be asked to send a receipt again, and its id and state are ASCII.
    const fault = (isReceipt ? null : findEncodingFault(body)) ?? findJsonExcess(text);
    if (fault !== null) done(fault);
    else if (!isReceipt) void parse(request, text, done);
    // Fastify's parser still validates a receipt, but its result is not used, because it would round large numeric ids.
    else void parse(request, text, (error) => done(error, error === null ? parseExactJson(text.trim()) : undefined));
  });
}

/** Creates the gateway's HTTP API and starts listening. */
export async function openHttp(
  parts: HttpParts,
  port: number,
  logger: LoggerService | false,
): Promise<NestFastifyApplication> {
  const adapter = new FastifyAdapter({
    skipMiddie: true,
    bodyLimit: BODY_LIMIT_BYTES,
    keepAliveTimeout: KEEP_ALIVE_MS,
    // Fastify's own answer would repeat the URL, which may contain a password.
    frameworkErrors: (_error: Error, _request: unknown, reply: FastifyReply) =>
      void reply.status(400).send('The URL is not valid.'),
  });
  const app = await NestFactory.create<NestFastifyApplication>(HttpModule.with(parts), adapter, {
    logger,
    abortOnError: false,
  });
  app.useGlobalFilters(new ProblemFilter());
  await app.init();
  limitJsonBodies(adapter.getInstance());
  routeSending(adapter.getInstance(), parts.credentials, parts.intake);
  routeCompatibleApis(adapter.getInstance(), parts);
  // Fastify's default is localhost. With an empty host, Node.js listens everywhere, also if the kernel has no IPv6.
  // Fastify is called directly, because `app.listen` of Nest replaces an empty host with localhost.
  await adapter.getInstance().listen({ port, host: '' });
  return app;
}
