import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { createClient } from '@hey-api/openapi-ts';
import generateTypes, { astToString } from 'openapi-typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ZodType } from 'zod';
import { API_DOCUMENT_FILE, listFields, nameOfReference, PATCH_BODIES } from './support/api-fields.js';
import { proposeValues } from './support/other-values.js';

const PROJECT = fileURLToPath(new URL('../../..', import.meta.url));
const ROUTES = [...PATCH_BODIES].map(([route, schema]) => ({
  route,
  type: nameOfReference(schema.$ref!),
  fields: listFields(schema),
}));
const INHERITING_SERVICE = { name: 'shop', spec: { protocol: 'tcp', address: '192.0.2.80', port: 80 } };

const nest = (name: string, value: unknown): unknown =>
  name.split('.').reduceRight((inner, key) => ({ [key]: inner }), value);

let directory: string;

beforeAll(async () => {
  // The generated code imports zod, so it must be inside the project.
  await mkdir(join(PROJECT, '.state'), { recursive: true });
  directory = await mkdtemp(join(PROJECT, '.state/generated-clients-'));
});
afterAll(() => rm(directory, { recursive: true, force: true }));

describe('a client of @hey-api/openapi-ts with its zod plugin', () => {
  let validators: Record<string, ZodType>;

  beforeAll(async () => {
    const output = join(directory, 'hey-api');
    await createClient({
      input: fileURLToPath(API_DOCUMENT_FILE),
      output,
      plugins: ['zod'],
      logs: { level: 'silent' },
    });
    validators = (await import(join(output, 'zod.gen.ts'))) as Record<string, ZodType>;
  });

  it.each(ROUTES)('adds no field to a patch of $route', ({ type, fields }) => {
    // The client has a validator of its own for a request with passwords.
    const validator = validators[`z${type}Writable`] ?? validators[`z${type}`]!;
    const bodies = fields.flatMap(({ name, schema }) =>
      proposeValues(name, schema, null).map((one) => nest(name, one)),
    );
    const valid = bodies.filter((body) => validator.safeParse(body).success);
    expect(valid).not.toEqual([]);
    // The client turns a 64-bit integer into a BigInt.
    const send = (body: unknown): unknown =>
      JSON.parse(
        JSON.stringify(validator.parse(body), (_, one: unknown) => (typeof one === 'bigint' ? Number(one) : one)),
      );
    expect(valid.map(send)).toEqual(valid);
  });

  it('lets a new service follow its policy', () => {
    expect(validators['zCreateVirtualService']!.parse(INHERITING_SERVICE)).toEqual(INHERITING_SERVICE);
  });
});

describe('a client of openapi-typescript', () => {
  it('compiles a patch of each single field, and a service that follows its policy', async () => {
    const patches = ROUTES.flatMap(({ type, fields }) =>
      [...new Set(fields.map(({ name }) => name.split('.').slice(0, 2).join('.')))].map(
        (name) => `(${JSON.stringify(nest(name, 0)).replace(':0', ':value')}) satisfies Schemas['${type}'];`,
      ),
    );
    const program = [
      `import type { components } from './api.js';`,
      `type Schemas = components['schemas'];`,
      'declare const value: never;',
      `(${JSON.stringify(INHERITING_SERVICE)}) satisfies Schemas['CreateVirtualService'];`,
      ...patches,
    ];
    const compilerOptions = { strict: true, noEmit: true, types: [] };
    await writeFile(join(directory, 'api.ts'), astToString(await generateTypes(API_DOCUMENT_FILE)));
    await writeFile(join(directory, 'requests.ts'), program.join('\n'));
    await writeFile(join(directory, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['requests.ts'] }));

    const compiler = join(PROJECT, 'node_modules/typescript-native/bin/tsc');
    const errors = await promisify(execFile)(process.execPath, [compiler, '-p', directory]).then(
      () => '',
      (error: unknown) => (error as { stdout?: string }).stdout || String(error),
    );
    expect(errors).toBe('');
  });
});
