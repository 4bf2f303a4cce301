import type { LoggerService } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import type { ManagerConfig } from '#libs/config';
import { AppModule } from './app.module.js';
import { Authenticator } from './access/authentication/authenticator.js';
import { FailedAuthentications, protect } from './access/authentication/protect.js';
import { correlate } from './platform/http/headers/correlation.js';
import { FieldsInterceptor } from './platform/http/lists/fields.interceptor.js';
import { allowLargeBodies, BODY_LIMIT_BYTES } from './platform/http/bodies/body-limits.js';
import { readJsonBodies } from './platform/http/bodies/json-bodies.js';
import { acceptStreamedBodies } from './platform/http/bodies/streamed-bodies.js';
import { LinkHeaderInterceptor } from './platform/http/headers/link-header.interceptor.js';
import { negotiateMediaTypes } from './platform/http/headers/media-types.js';
import { answerBadUrl } from './platform/http/problems/bad-url.js';
import { answerOptions } from './platform/http/headers/preflight.js';
import { ProblemFilter } from './platform/http/problems/problem.filter.js';
import { limitRate } from './platform/http/rate-limit.js';
import { rememberRoutes } from './platform/http/route-table.js';
import { secureHeaders } from './platform/http/headers/security-headers.js';
import { StrictValidationPipe } from './platform/http/problems/validation.pipe.js';
import { acceptWholeObjects } from './platform/http/bodies/whole-objects.js';
import { openApiDocument } from './platform/documentation/openapi-document.js';
import { measureRequests, ProcessMetrics } from './monitoring/metrics/process-metrics.js';
import { PackageStore } from './nodes/packages/package-store.js';
import { serveRepository } from './nodes/packages/repository/serve-repository.js';
import { findBuiltManual, serveManual } from './platform/pages/serve-manual.js';
import { servePages } from './platform/pages/serve-pages.js';
import { builtPanel, servePanel } from './platform/pages/serve-panel.js';
import { AudienceInterceptor } from './platform/actor/audience.js';

/** Builds the complete manager application without opening any listener. */
export async function createApp(config: ManagerConfig, logger?: LoggerService): Promise<NestFastifyApplication> {
  const adapter = new FastifyAdapter({
    bodyLimit: BODY_LIMIT_BYTES,
    routerOptions: { maxParamLength: 200 },
    frameworkErrors: answerBadUrl,
  });
  const fastify = adapter.getInstance();
  rememberRoutes(fastify);
  allowLargeBodies(fastify);
  readJsonBodies(fastify);
  acceptStreamedBodies(fastify);
  const app = await NestFactory.create<NestFastifyApplication>(AppModule.with(config), adapter, {
    bodyParser: false,
    abortOnError: false,
    ...(logger === undefined ? {} : { logger }),
  });
  // The order matters. Every response gets its trace ID and headers first, and authentication comes before anything
  // that reveals information or costs work.
  correlate(fastify);
  measureRequests(fastify, app.get(ProcessMetrics));
  secureHeaders(fastify);
  const now = (): number => performance.now();
  protect(fastify, app.get(Authenticator), new FailedAuthentications(config.requestsPerMinute, now));
  limitRate(fastify, config.requestsPerMinute, now);
  negotiateMediaTypes(fastify);
  answerOptions(fastify);
  acceptWholeObjects(fastify);
  servePanel(fastify, config.panelDir ?? builtPanel());
  serveManual(fastify, findBuiltManual());
  serveRepository(fastify, app.get(PackageStore).query, config);
  servePages(fastify, () => JSON.stringify(openApiDocument(app)));
  app.useGlobalPipes(new StrictValidationPipe());
  app.useGlobalInterceptors(new AudienceInterceptor(), new FieldsInterceptor(), new LinkHeaderInterceptor());
  app.useGlobalFilters(new ProblemFilter());
  return app;
}
