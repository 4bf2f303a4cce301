import { readFile } from 'node:fs/promises';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { routesOf } from '../../../apps/manager/src/platform/http/route-table.js';
import { TestManager } from '../harness/manager.js';
import { Stores } from '../harness/stores.js';

interface Response {
  readonly $ref?: string;
  readonly content?: Record<string, { readonly schema?: object }>;
}
interface Operation {
  readonly operationId?: string;
  readonly summary?: string;
  readonly tags?: readonly string[];
  readonly security?: readonly object[];
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: { readonly content: Record<string, { readonly schema: object }> };
  readonly responses: Record<string, Response>;
}
interface Document {
  readonly openapi: string;
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: {
    readonly schemas: Record<string, { readonly properties?: Record<string, object> }>;
    readonly responses: Record<string, Response>;
    readonly securitySchemes: object;
  };
}

let stores: Stores;
let manager: TestManager;
/** The built OpenAPI document, which includes the descriptions from the comments. */
let document: Document;

beforeAll(async () => {
  document = JSON.parse(await readFile(new URL('../../../docs/api/openapi.json', import.meta.url), 'utf8')) as Document;
  stores = await Stores.start();
  manager = await TestManager.start(stores);
});
afterAll(async () => {
  await manager.stop();
  await stores.stop();
});

const operations = (): (Operation & { readonly path: string; readonly method: string })[] =>
  Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ ...operation, path, method })),
  );

const resolve = (response: Response | undefined): Response | undefined =>
  response?.$ref === undefined
    ? response
    : document.components.responses[response.$ref.replace('#/components/responses/', '')];

/** The operations that need no authentication, such as those in which a client presents its credentials. */
const OPEN = [
  'sessions.create',
  'sessions.createByLink',
  'passwordResets.create',
  'passwordResets.complete',
  'ownMailbox.change',
  'webTools.redeemLink',
  'webTools.checkSession',
  'joinRequests.ask',
  'nodeInstaller.script',
  'nodeInstaller.package',
  ...['show', 'start', 'callback'].map((step) => `providerSessions.${step}`),
];

/** The endings of the paths whose POST has no body. */
const WITHOUT_BODY = [
  'account-imports/sources',
  'acknowledge',
  'acme-account/keys',
  'apply',
  'backup-destination/kit',
  'backup-destination/ssh-key',
  'backups/examine',
  'databases/{id}/link',
  'blocks/examine',
  'cancel',
  'checks',
  'confirm',
  'cron-jobs/{id}/runs',
  'cron-jobs/{id}/stop',
  'diagnosis',
  'director-drill',
  'dns-zones/{id}/examine',
  'dump',
  'enable',
  'firewall-checks',
  'hand-over',
  'htaccess/examine',
  'install-packages',
  'mail-domains/{id}/examine',
  'overlay/disable',
  'proof',
  'purge-cache',
  'queue/examine',
  'readmit',
  'rebalances',
  'release',
  'replay',
  'restart',
  'restart-php',
  'restore',
  'resume',
  'return',
  'skip',
  'stored-mail/examine',
  'test',
  'undo',
  'unlock',
  'untie',
  'zero',
];

describe('the OpenAPI document', () => {
  it('is served, and is OpenAPI 3.1', async () => {
    const served = (await supertest(manager.server).get('/api/openapi.json')).body as Document;
    expect(served.openapi).toBe('3.1.0');
    expect(Object.keys(served.paths).sort()).toEqual(Object.keys(document.paths).sort());
  });

  it('has every route of the API, and no other', () => {
    const fastify = manager.app.getHttpAdapter().getInstance();
    const routes = routesOf(fastify)
      .filter((route) => !route.startsWith('HEAD ') && /^\w+ \/(api\/v1|livez|readyz)/.test(route))
      .map((route) => route.replaceAll(/:(\w+)/g, '{$1}'));
    const described = operations().map(({ method, path }) => `${method.toUpperCase()} ${path}`);
    expect(described.sort()).toEqual(routes.sort());
  });

  it('gives each operation a stable id of its own and a summary', () => {
    const ids = operations().map(({ operationId }) => operationId);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { operationId, summary } of operations()) {
      expect(operationId).toMatch(/^[a-z][A-Za-z]+\.[a-z][A-Za-z]+$/);
      expect(summary, operationId).toMatch(/\w+/);
    }
  });

  it('gives the authentication, the path parameters and the problems of each operation', () => {
    expect(document.components.securitySchemes).toMatchObject({ bearer: { type: 'http', scheme: 'bearer' } });
    for (const { path, operationId, security, parameters = [], responses } of operations()) {
      const isOpen = /^\/(livez|readyz)/.test(path) || OPEN.includes(operationId ?? '');
      // An empty list marks the operation as public. A missing list would not state that.
      expect(security, operationId).toBeDefined();
      expect(security?.length === 0, operationId).toBe(isOpen);
      for (const [, name] of path.matchAll(/\{(\w+)\}/g)) {
        expect(parameters, operationId).toContainEqual(expect.objectContaining({ name, in: 'path' }));
      }
      if (!path.startsWith('/api/v1')) continue;
      for (const status of ['401', '429', '500', '503']) {
        expect(
          resolve(responses[status])?.content?.['application/problem+json']?.schema,
          `${operationId} ${status}`,
        ).toBeDefined();
      }
    }
  });

  it('has no string schema with items, and no example of the wrong type', () => {
    for (const { operationId, parameters = [] } of operations()) {
      for (const { schema } of parameters as readonly { schema?: { type?: string; items?: object } }[]) {
        expect(schema?.type === 'string' && schema.items !== undefined, operationId).toBe(false);
      }
    }
    const wrong = Object.entries(document.components.schemas).flatMap(([name, { properties = {} }]) =>
      Object.entries(properties as Record<string, { type?: string; example?: unknown }>).flatMap(([field, one]) =>
        one.type === 'object' && one.example !== undefined && typeof one.example !== 'object'
          ? [`${name}.${field}`]
          : [],
      ),
    );
    expect(wrong).toEqual([]);
  });

  it('describes every body and every answer by a schema', () => {
    for (const { method, operationId, requestBody, responses, path } of operations()) {
      const type = path.endsWith('files/content') ? 'application/octet-stream' : 'application/json';
      const isBodiless = WITHOUT_BODY.some((ending) => path.endsWith(`/${ending}`));
      if ((method === 'post' || method === 'put' || method === 'patch') && !isBodiless) {
        const bodyType = path.endsWith('upgrade-packages') ? 'application/octet-stream' : type;
        expect(requestBody?.content[bodyType]?.schema, operationId).toBeDefined();
      }
      const good = Object.entries(responses).filter(([status]) => status.startsWith('2') && status !== '204');
      for (const [status, { content = {} }] of good) {
        const isStream = path.endsWith('/events') || path.endsWith('/stream') || path.endsWith('/export');
        const isText = path.includes('/node-') || path === '/api/v1/manager/diagnosis';
        const [other] = isText ? Object.values(content) : [];
        if (!isStream) expect((other ?? content[type])?.schema, `${operationId} ${status}`).toBeDefined();
      }
    }
  });

  it('gives every property of every schema a type', () => {
    const kinds = ['type', '$ref', 'anyOf', 'allOf', 'oneOf', 'enum'];
    const bare = Object.entries(document.components.schemas).flatMap(([name, { properties = {} }]) =>
      Object.entries(properties).flatMap(([property, schema]) =>
        kinds.some((kind) => kind in schema) ? [] : [`${name}.${property}`],
      ),
    );
    expect(bare).toEqual([]);
  });

  it('explains each problem code under /problems', async () => {
    const { ErrorCode } = document.components.schemas as unknown as Record<string, { enum: string[] }>;
    for (const code of ErrorCode?.enum ?? []) {
      expect((await supertest(manager.server).get(`/problems/${code}`)).status, code).toBe(200);
    }
  });
});
