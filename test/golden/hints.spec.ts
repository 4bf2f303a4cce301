import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { actions, advise, REMEDY_OPERATIONS, REMEDY_PARAMETERS, type RemedyOperation, type RemedyParameter } from '#libs/errors';
import { inCliWords } from '../../apps/cli/src/cli-words.js';
import { buildCli } from '../../apps/cli/src/cli.js';
import { QUIET_WORLD } from '../../apps/cli/src/testing/command-line.js';
import { findTexts, readSources } from './source-texts.js';

interface ApiDocument {
  readonly paths: Record<string, Record<string, { operationId?: string; parameters?: { name?: string }[] }>>;
  readonly components: { readonly schemas: Record<string, { properties?: object }> };
}

const api = JSON.parse(readFileSync(join(import.meta.dirname, '../../docs/api/openapi.json'), 'utf8')) as ApiDocument;
const routes = Object.entries(api.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({ ...operation, route: `${method.toUpperCase()} ${path}` })),
);
const program = buildCli(QUIET_WORLD);
const listFlags = (command: Command): string[] => [
  ...command.options.flatMap(({ long }) => long ?? []),
  ...command.commands.flatMap(listFlags),
];

/** Returns the parts of a command line in backticks that the CLI does not have. */
function findUnknownWords(hint = ''): string[] {
  const [path = '', ...options] = (/`(.*)`/.exec(hint)?.[1] ?? '').split(' --');
  const command = path.split(' ').reduce<Command | undefined>((parent, name) => parent?.commands.find((one) => [one.name(), ...one.aliases()].includes(name)), program);
  if (command === undefined) return [path];
  return options.map((option) => `--${option.split(' ')[0]}`).filter((flag) => !listFlags(command).includes(flag));
}

describe.each(Object.keys(REMEDY_OPERATIONS) as RemedyOperation[])('the operation %s', (operation) => {
  it('is in the API', () => {
    expect(routes.find(({ operationId }) => operationId === operation)?.route).toBe(REMEDY_OPERATIONS[operation]);
  });

  // No command sets the limits of the blast radius.
  it.skipIf(operation === 'changeControl.patch')('is a command', () => {
    expect(findUnknownWords(inCliWords(advise`${actions.call(operation)}`))).toEqual([]);
  });
});

it.each([
  actions.call('events.list', { fields: { since: '1' } }),
  actions.call('rollingRun.resume', { fields: { acceptOutage: true, cutConnections: true } }),
  actions.call('virtualServices.create', { fields: { spec: { ports: ['tcp/1-9'] } } }),
  actions.call('virtualServices.patch', { fields: { spec: { health: { checks: [{ kind: 'tcp', port: 80 }] } } } }),
])('has options for the fields of %j', (call) => {
  expect(findUnknownWords(inCliWords(advise`${call}`))).toEqual([]);
});

describe.each(Object.keys(REMEDY_PARAMETERS) as RemedyParameter[])('the parameter %s', (parameter) => {
  it('is in the API', () => {
    const names = {
      query: routes.flatMap(({ parameters = [] }) => parameters.map(({ name }) => name)),
      body: Object.values(api.components.schemas).flatMap(({ properties = {} }) => Object.keys(properties)),
    };
    expect(names[REMEDY_PARAMETERS[parameter]]).toContain(parameter);
  });

  it('is a flag', () => {
    expect(listFlags(program)).toContain(inCliWords(advise`${actions.repeatWith(parameter)}`)?.split(' ').at(-1));
  });
});

it('has no hint that names a request or a parameter without a remedy', () => {
  // The skipped files hold the API reference, which is allowed to name requests and parameters.
  const sources = readSources(['apps/manager/src'], /(dto|problem-texts|openapi-document)\.ts$/);
  const sentences = sources.flatMap(findTexts).filter(({ text }) => text.endsWith('.') );
  expect(sentences.length).toBeGreaterThan(1000);
  const request = /\b(GET|POST|PUT|PATCH) (\/|the)|\w=true|": true|\b[Ss]end (it|the (same )?request) again/;
  expect(sentences.filter(({ text }) => request.test(text)).map(({ place, text }) => `${place}: ${text}`)).toEqual([]);
});
