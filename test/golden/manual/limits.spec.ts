import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { readManagerConfig } from '#libs/config';
import { DEFAULT_SITE_LIMITS, FILE_LIMITS, machineState, SITE_RUN_LIMITS, sitesSection, smsSection } from '#libs/contracts';
import { DEPTH_MAX, ERRORS_MAX, MEBIBYTE, VALUES_MAX } from '#libs/nest-kit';
import { LONGEST_PDU, MOST_PARTS } from '#libs/smpp';
import { SESSIONS_PER_CONNECTION } from '#libs/uploads';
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
import { MESSAGES_MAX, TEXT_CHARACTERS_MAX } from '../../../apps/sms-gateway/src/intake/limits.js';
import { LONGEST_WAIT_SECONDS } from '../../../apps/manager/src/platform/http/headers/prefer.js';
import { PAGE_ITEMS_MAX } from '../../../apps/manager/src/platform/http/lists/list.dto.js';
import { MOST_STREAMS } from '../../../apps/manager/src/records/events/event-streams.js';
import { ACTIONS_PER_NODE, ACTIONS_PER_SITE } from '../../../apps/node-agent/src/sites/files/file-actions.js';
import { CONNECTIONS_PER_SITE } from '../../../apps/node-agent/src/sites/shell/shell-files.js';
import { OWNERS_RUNS_PER_NODE, RUNS_PER_NODE, RUNS_PER_SITE } from '../../../apps/node-agent/src/sites/shell/site-runs.js';
import { LONGEST_DELAY_MS } from '../../../apps/sms-gateway/src/intake/intake.js';
import { MOST_CLIENTS, MOST_RECIPIENTS, SIZE_BYTES } from '../../../apps/sms-gateway/src/mail/mail-listener.js';
import { MOST_DESTINATIONS } from '../../../apps/sms-gateway/src/smpp/submit-multi.js';
import { listStatedSizes, readApiDocument } from '../../shared/stated-sizes.js';
import { readRows } from './read-table.js';

const UNITS: Readonly<Record<string, number>> = { KiB: 1024, MiB: MEBIBYTE, minutes: 60, hour: 3600 };

/** Returns the figures in a cell. Sizes are in bytes, and times in seconds. */
const readFigures = (cell = ''): number[] =>
  [...cell.replace('one hour', '1 hour').matchAll(/(\d+(?:,\d{3})*)(?: (\w+))?/g)].map(
    ([, digits = '', unit = '']) => Number(digits.replaceAll(',', '')) * (UNITS[unit] ?? 1),
  );

function findMostItems(list: z.ZodArray): number {
  return z.toJSONSchema(list, { io: 'input', unrepresentable: 'any' }).maxItems ?? NaN;
}

const { requestsPerMinute } = readManagerConfig({ DATABASE_URL: 'postgres://localhost', REDIS_URL: 'redis://localhost' });
const sms = smsSection.shape;

/** Each table, with the figures that the code has for its rows. Null is for a figure that only the panel's code has. */
const TABLES: readonly [page: string, heading: string, rows: Record<string, number | number[] | null>][] = [
  ['limits.md', 'Manager: every request', {
    'Request body': BODY_LIMIT_BYTES,
    'Request body of the large routes below': LARGE_BODY_LIMIT_BYTES,
    'Values in a JSON body': VALUES_MAX,
    'Levels of nesting in a JSON body': DEPTH_MAX,
    'Fields in one object': FIELDS_MAX,
    'Entries in a list without a limit of its own': DEFAULT_MAX_ITEMS,
    'Characters in a text without a limit of its own': DEFAULT_MAX_LENGTH,
    'Errors listed in one answer': ERRORS_MAX,
    'Requests per minute, for each token or session': requestsPerMinute,
    'Requests per minute without credentials, for each address': strangersLimit(requestsPerMinute),
    'Write requests per minute, for each site owner': ownerWritesLimit(requestsPerMinute),
    'Tokens of a customer or viewer': TOKENS_MAX,
    'Objects in one page of a list': PAGE_ITEMS_MAX,
    'Seconds of Prefer: wait': LONGEST_WAIT_SECONDS,
    'Open event streams': MOST_STREAMS,
    'Values in one series of statistics': MOST_VALUES,
  }],
  ['limits.md', '`directorate apply`', {
    'Levels of nesting in YAML': YAML_DEPTH_MAX,
    'Aliases (*name)': ALIASES_MAX,
    'Size that the aliases expand to': EXPANSION_MAX_MIB * MEBIBYTE,
  }],
  ['limits.md', 'SMS gateway', {
    'HTTP request body': GATEWAY_BODY_LIMIT_BYTES,
    'Messages in one HTTP request': MESSAGES_MAX,
    'Characters in a message sent by HTTP': TEXT_CHARACTERS_MAX,
    'Parts of a message': MOST_PARTS,
    'Days that a message can be scheduled ahead': LONGEST_DELAY_MS / 86_400_000,
    'Bytes in an SMPP PDU': LONGEST_PDU,
    'Destinations of one submit_multi': MOST_DESTINATIONS,
    'Size of an e-mail': SIZE_BYTES,
    'Recipients of an e-mail': MOST_RECIPIENTS,
    'Open SMTP connections': MOST_CLIENTS,
  }],
  ['limits.md', 'Node agent', {
    'Virtual services on a director': findMostItems(machineState.shape.director.unwrap().shape.virtualServices),
    'Sites on a node': findMostItems(sitesSection.shape.served),
    'SMS accounts, routes and keywords, each': [...new Set([sms.accounts, sms.routes, sms.keywords].map(findMostItems))],
    'SMS links': findMostItems(sms.links),
    'SMS block lists': findMostItems(sms.blockLists),
  }],
  ['files.md', 'Limits', {
    'Size of an upload or download': [],
    'Size of a file in the editor': FILE_LIMITS.versionedBytes,
    'Files in one drop': null,
    'Time without progress in a transfer': FILE_LIMITS.stallMs / 1000,
    'Time for packing, unpacking, copying or deleting': FILE_LIMITS.workMs / 1000,
    'Simultaneous actions': [ACTIONS_PER_SITE, ACTIONS_PER_NODE],
  }],
  ['shell.md', 'Limits', {
    'SSH connections of a site on one node': [CONNECTIONS_PER_SITE, SESSIONS_PER_CONNECTION],
    'Commands of sites run on one node': [RUNS_PER_SITE, RUNS_PER_NODE, OWNERS_RUNS_PER_NODE],
    'Time of such a command': [SITE_RUN_LIMITS.timeoutSeconds.default, SITE_RUN_LIMITS.timeoutSeconds.max],
    'Its input and its output': [SITE_RUN_LIMITS.stdinBytes, SITE_RUN_LIMITS.outputBytes],
  }],
];

it.each(TABLES)('%s has the limits of the code under "%s"', (page, heading, rows) => {
  const listed = readRows(page, heading).map(([name = '', cell]) => [name, rows[name] === null ? null : readFigures(cell)]);
  const wanted = Object.entries(rows).map(([name, figures]) => [name, figures === null ? null : [figures].flat()]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(wanted));
});

it("gives the default limits of a site's PHP", () => {
  const listed = readRows('php.md', 'Limits').map(([, field, cell]) => [field, ...readFigures(cell)]);
  expect(listed).toEqual(Object.entries(DEFAULT_SITE_LIMITS));
});

it('gives the limits of the OpenAPI document for lists and texts', () => {
  const stated = new Map(
    listStatedSizes(readApiDocument()).map((size) => [`${size.method} ${size.path} ${size.pointer}`, size.maximum]),
  );
  const fields = readRows('limits.md', 'Manager: lists and texts');
  expect(fields.length).toBeGreaterThan(20);
  expect(fields.map(([name, figure]) => [name, ...readFigures(figure)])).toEqual(
    fields.map(([name, , route, field]) => [name, stated.get(`${route?.replace('POST ', 'post /api/v1')} ${field}`)]),
  );
});

it('lists the routes with the large body limit', () => {
  const page = readFileSync('docs/limits.md', 'utf8');
  const listed = [...page.matchAll(/^- `(\w+ \/api\/[^`]+)`/gm)].map(([, route]) => route?.replace('{id}', ':id'));
  expect(listed).toEqual(LARGE_BODY_ROUTES);
});
