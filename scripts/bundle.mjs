// Bundles a built program with all that it needs into one ES module, so that it starts fast where files are slow:
//   node scripts/bundle.mjs [agent] [cli] [manager] [sms-gateway]      (default: every program that is built)
import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { licensesOf } from './lib/package/licenses.mjs';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '..');
const PROGRAMS = {
  agent: 'dist/apps/node-agent/src/main.js',
  cli: 'dist/apps/cli/src/main.js',
  manager: 'dist/apps/manager/src/main.js',
  'sms-gateway': 'dist/apps/sms-gateway/src/main.js',
};

/** Native modules stay in node_modules beside the program. Without koffi, the agent uses slower fallbacks. */
const NATIVE = ['koffi', '@node-rs/argon2'];
/** Optional dependencies that packages probe for. They are not installed. */
const OPTIONAL = [
  'pg-native',
  'msgpackr-extract',
  '@fastify/multipart',
  '@fastify/view',
  '@nestjs/microservices',
  '@nestjs/platform-express',
  '@nestjs/websockets',
  '@valkey/valkey-glide',
];
/** Files from packages that the manager serves. They are copied next to its bundle. */
const SERVED = ['swagger-ui.css', 'swagger-ui-bundle.js', 'LICENSE', 'NOTICE'];

/** Packages without side effects on import, so their unused exports can be dropped. */
const PURE = /^(#libs\/|bullmq$|zod$|@peculiar\/x509$|@peculiar\/asn1-|asn1js$)/;
const PURE_FILES = /\/(dist\/libs|node_modules\/(bullmq|zod|cron-parser|asn1js))\//;

/** Parts of packages that this project does not use and that would only be parsed at each start. */
const LEFT_OUT = [
  // BullMQ's repeated jobs and their calendar.
  {
    filter: /^cron-parser$/,
    contents: "export const CronExpressionParser = { parse() { throw new Error('repeated jobs are left out'); } };",
  },
  // BullMQ's drivers besides ioredis.
  { filter: /^\.\/node-redis-client$/, contents: 'export const createNodeRedisClient = (client) => client;' },
  { filter: /^\.\/bun-redis-client$/, contents: 'export const createBunRedisClient = (client) => client;' },
  // zod's messages in languages other than English.
  { filter: /^\.\.\/locales\/index\.js$/, contents: 'export {};' },
];

const pureModules = {
  name: 'pure-modules',
  setup(esbuild) {
    for (const [index, { filter, contents }] of LEFT_OUT.entries()) {
      const namespace = `left-out-${index}`;
      esbuild.onResolve({ filter }, ({ path }) => ({ path, namespace }));
      esbuild.onLoad({ filter: /.*/, namespace }, () => ({ contents }));
    }
    esbuild.onResolve({ filter: /.*/ }, async ({ path, importer, resolveDir, kind, pluginData }) => {
      if (pluginData === 'resolving' || !(PURE.test(path) || (PURE_FILES.test(importer) && path.startsWith('.'))))
        return;
      if (path.startsWith('#libs/')) {
        return { path: join(root, 'dist/libs', path.slice('#libs/'.length), 'src/index.js'), sideEffects: false };
      }
      const resolved = await esbuild.resolve(path, { importer, resolveDir, kind, pluginData: 'resolving' });
      return { ...resolved, sideEffects: false };
    });
  },
};

/**
 * Matches packages that resolve other packages at run time. The packages that they search for are part of the bundle,
 * so outside a checkout the lookup would fail.
 */
const LOOKING = /\/@nestjs\/(mapped-types|typeorm)\/dist\/.*\.js$/;
const OWN_REQUIRE = 'const require = createRequire(import.meta.url);';

const foundInside = {
  name: 'found-inside',
  setup(esbuild) {
    esbuild.onLoad({ filter: LOOKING }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(OWN_REQUIRE, ''),
    }));
    // The bundle contains a different build of this package, with its own metadata storage.
    esbuild.onResolve({ filter: /^class-transformer\/(cjs\/)?storage$/ }, ({ importer, resolveDir, kind }) =>
      esbuild.resolve('class-transformer/esm5/storage.js', { importer, resolveDir, kind }),
    );
  },
};

/** The agent runs its parsers in other processes. Their programs go into its bundle as text, so it needs no esbuild. */
const builtParsers = {
  name: 'built-parsers',
  setup(esbuild) {
    esbuild.onLoad({ filter: /\/node-agent\/src\/shared\/parser-programs\.js$/ }, async ({ path }) => {
      const { PARSER_MODULES, loadParserProgram } = await import(path);
      const programs = {};
      for (const name of Object.keys(PARSER_MODULES)) programs[name] = await loadParserProgram(name);
      return { contents: `export const loadParserProgram = async (name) => (${JSON.stringify(programs)})[name];` };
    });
  },
};

/**
 * V8 keeps a program's source in memory, and needs two bytes for every character if a single one is not Latin-1. esbuild
 * escapes such characters in strings and names, but not in regular expressions and comments.
 */
function escapeToAscii(source) {
  const [unescapable] = /(String\.raw`[^`]*|\\)[\u0080-\uffff]/.exec(source) ?? [];
  if (unescapable !== undefined) throw new Error(`An escape would change the meaning of: ${unescapable.slice(-80)}`);
  return source.replaceAll(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

const wanted = process.argv.slice(2);
const names =
  wanted.length > 0 ? wanted : Object.keys(PROGRAMS).filter((name) => existsSync(join(root, PROGRAMS[name])));
for (const name of names) {
  const entry = PROGRAMS[name];
  if (entry === undefined || !existsSync(join(root, entry))) {
    console.error(`bundle: ${entry ?? name} is not there; run "npm run build" first`);
    process.exit(1);
  }
  const { inlineEmbeddedFiles } = await import(join(root, 'dist/libs/host/src/files/embed-file.js'));
  const outfile = join(root, `dist/bundle/${name}.mjs`);
  const { warnings, metafile } = await build({
    metafile: true,
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    mainFields: ['module', 'main'],
    minify: false,
    sourcemap: 'linked',
    legalComments: 'none',
    // Nest and TypeORM use class names for providers, schemas and tables. The gateway needs no such names, and keeping
    // them would slow down every function that a request creates.
    keepNames: name === 'manager',
    external: [...NATIVE, ...OPTIONAL],
    logLevel: 'silent',
    // Nest's OpenAPI plugin generates keys that the code already has.
    logOverride: { 'duplicate-object-key': 'silent' },
    // Bundled CommonJS modules need these globals.
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module';\nconst require = __createRequire(import.meta.url);\nconst __filename = import.meta.filename;\nconst __dirname = import.meta.dirname;",
    },
    plugins: [builtParsers, inlineEmbeddedFiles, foundInside, pureModules],
  });
  for (const { text, location } of warnings) console.error(`bundle: ${location?.file ?? name}: ${text}`);
  writeFileSync(outfile, escapeToAscii(readFileSync(outfile, 'utf8')));
  const { inputs } = Object.values(metafile.outputs).find(({ entryPoint }) => entryPoint === entry);
  writeFileSync(join(root, `dist/bundle/${name}.licenses.txt`), licensesOf(Object.keys(inputs), root));
  if (name === 'manager') {
    for (const file of SERVED)
      cpSync(join(root, 'node_modules/swagger-ui-dist', file), join(root, 'dist/bundle/swagger-ui', file));
  }
  console.log(`bundle: dist/bundle/${name}.mjs, ${Math.round(statSync(outfile).size / 1024)} KiB`);
}
