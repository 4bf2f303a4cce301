import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { DEPTH_MAX, ERRORS_MAX, MEBIBYTE, VALUES_MAX } from '#libs/nest-kit';
import { MOST_PARTS } from '#libs/smpp';
import { ALIASES_MAX, EXPANSION_MAX_MIB, YAML_DEPTH_MAX } from '../../../apps/cli/src/apply/expansion.js';
import { TOKENS_MAX } from '../../../apps/manager/src/access/tokens/tokens.service.js';
import { MOST_VALUES } from '../../../apps/manager/src/fleet/statistics/step.js';
import {
  BODY_LIMIT_BYTES,
  LARGE_BODY_LIMIT_BYTES,
  LARGE_BODY_ROUTES,
} from '../../../apps/manager/src/platform/http/bodies/body-limits.js';
import { FIELDS_MAX } from '../../../apps/manager/src/platform/http/problems/size-check.js';
import { ownerWritesLimit, strangersLimit } from '../../../apps/manager/src/platform/http/rate-limit.js';
import { DEFAULT_MAX_ITEMS, DEFAULT_MAX_LENGTH } from '../../../apps/manager/src/platform/schemas/size-rules.js';
import { BODY_LIMIT_BYTES as GATEWAY_BODY_LIMIT_BYTES } from '../../../apps/sms-gateway/src/http/http-app.js';
import { MESSAGES_MAX } from '../../../apps/sms-gateway/src/intake/limits.js';
import { listStatedSizes, readApiDocument } from '../harness/stated-sizes.js';

const page = readFileSync(new URL('../../../docs/limits.md', import.meta.url), 'utf8');
const rows = page
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .map((line) =>
    line
      .replaceAll('`', '')
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
const readFigure = (cell = ''): number =>
  parseInt(cell.replaceAll(',', ''), 10) * (cell.endsWith('MiB') ? MEBIBYTE : 1);

describe('docs/limits.md', () => {
  const { requestsPerMinute } = readManagerConfig({
    DATABASE_URL: 'postgres://localhost',
    REDIS_URL: 'redis://localhost',
  });

  it.each([
    ['Request body', BODY_LIMIT_BYTES],
    ['Request body of the large routes below', LARGE_BODY_LIMIT_BYTES],
    ['Values in a JSON body', VALUES_MAX],
    ['Levels of nesting in a JSON body', DEPTH_MAX],
    ['Fields in one object', FIELDS_MAX],
    ['Entries in a list without a limit of its own', DEFAULT_MAX_ITEMS],
    ['Characters in a text without a limit of its own', DEFAULT_MAX_LENGTH],
    ['Errors listed in one answer', ERRORS_MAX],
    ['Requests per minute, for each token or session', requestsPerMinute],
    ['Requests per minute without credentials, for each address', strangersLimit(requestsPerMinute)],
    ['Write requests per minute, for each site owner', ownerWritesLimit(requestsPerMinute)],
    ['Tokens of a customer or viewer', TOKENS_MAX],
    ['Values in one series of statistics', MOST_VALUES],
    ['Levels of nesting in YAML', YAML_DEPTH_MAX],
    ['Aliases (*name)', ALIASES_MAX],
    ['Size that the aliases expand to', EXPANSION_MAX_MIB * MEBIBYTE],
    ['HTTP request body', GATEWAY_BODY_LIMIT_BYTES],
    ['Messages in one HTTP request', MESSAGES_MAX],
    ['Parts of a message', MOST_PARTS],
  ])('matches the limit in the code for: %s', (limit, figure) => {
    expect(readFigure(rows.find(([name]) => name === limit)?.[1])).toBe(figure);
  });

  it('matches the limits in the OpenAPI document for lists and texts', () => {
    const stated = new Map(
      listStatedSizes(readApiDocument()).map((size) => [`${size.method} ${size.path} ${size.pointer}`, size.maximum]),
    );
    const fields = rows.filter(([, , route]) => route?.startsWith('POST '));
    expect(fields.length).toBeGreaterThan(20);
    expect(fields.map(([name, figure]) => [name, readFigure(figure)])).toEqual(
      fields.map(([name, , route, field]) => [name, stated.get(`${route?.replace('POST ', 'post /api/v1')} ${field}`)]),
    );
  });

  it('lists the routes with the large body limit', () => {
    const listed = [...page.matchAll(/^- `(\w+ \/api\/[^`]+)`/gm)].map(([, route]) => route?.replace('{id}', ':id'));
    expect(listed).toEqual(LARGE_BODY_ROUTES);
  });
});
