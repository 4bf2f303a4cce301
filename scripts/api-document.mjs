// Generates docs/api/openapi.json from the manager's code, and the typed client from that document. With `--check` it
// only reports whether both are up to date.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PROJECT, Refusal } from './lib/project.mjs';
import { useShippedNode } from './lib/runtime/use-shipped-node.mjs';

await useShippedNode();
const { ensureBuilt } = await import('./lib/ensure-built.mjs');
try {
  await ensureBuilt();
} catch (error) {
  console.error(error instanceof Refusal ? error.message : error);
  process.exit(1);
}
// These packages are imported late, because in a fresh clone they have only just been installed.
await import('reflect-metadata');
const { NestFactory } = await import('@nestjs/core');
const { FastifyAdapter } = await import('@nestjs/platform-fastify');
const { default: openapiTypes, astToString } = await import('openapi-typescript');

const DOCUMENT = 'docs/api/openapi.json';
const CLIENT = 'libs/api-client/src/api.generated.ts';

/** Builds the document from the compiled code. Preview mode creates no providers, so it needs no database or queue. */
async function documentOfCode() {
  const load = (path) => import(join(PROJECT, 'dist', path));
  const { AppModule } = await load('apps/manager/src/app.module.js');
  const { openApiDocument } = await load('apps/manager/src/platform/documentation/openapi-document.js');
  const { readManagerConfig } = await load('libs/config/src/index.js');
  const config = readManagerConfig({ DATABASE_URL: 'postgres://localhost', REDIS_URL: 'redis://localhost' });
  const app = await NestFactory.create(AppModule.with(config), new FastifyAdapter(), { preview: true, logger: false });
  return `${JSON.stringify(openApiDocument(app), null, 2)}\n`;
}

async function clientOf(documentText) {
  const types = await openapiTypes(JSON.parse(documentText), { defaultNonNullable: false });
  return `/* Generated from ${DOCUMENT} by npm run api-document. */\n\n${astToString(types)}`;
}

function isFresh(file, text) {
  try {
    return readFileSync(join(PROJECT, file), 'utf8') === text;
  } catch {
    return false;
  }
}

const documentText = await documentOfCode();
const outputs = [
  { file: DOCUMENT, text: documentText },
  { file: CLIENT, text: await clientOf(documentText) },
];
const stale = outputs.filter(({ file, text }) => !isFresh(file, text));
if (process.argv.includes('--check')) {
  for (const { file } of stale) console.log(`${file} does not match the code: run npm run api-document and commit it.`);
  process.exitCode = stale.length > 0 ? 1 : 0;
} else {
  for (const { file, text } of stale) {
    mkdirSync(dirname(join(PROJECT, file)), { recursive: true });
    writeFileSync(join(PROJECT, file), text);
    console.log(`wrote ${file}`);
  }
}
// Exit explicitly, because Nest's unused server would keep the process alive.
process.exit();
