import { dirname, extname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'esbuild';

/** The functions that run in a process of their own, and the modules that export them. */
export const PARSER_MODULES = {
  examineHtaccessFiles: '#libs/sites',
  inheritHtaccess: '#libs/sites',
  readConfiguration: '../site-imports/accounts/reading/applications.js',
  readCpanelMail: '#libs/mail',
  readCpanelSettings: '../site-imports/databases/cpanel-settings.js',
  runChecker: '../sites/htaccess/checker/run-checker.js',
} as const;

export type ParserName = keyof typeof PARSER_MODULES;

const programs = new Map<ParserName, string>();

/**
 * Returns a script that defines `parser.run` and needs no other file. Only an agent that runs from the sources builds
 * it here: `scripts/bundle.mjs` replaces this module with the finished scripts.
 */
export async function loadParserProgram(name: ParserName): Promise<string> {
  const program = programs.get(name) ?? (await buildProgram(name));
  programs.set(name, program);
  return program;
}

async function buildProgram(name: ParserName): Promise<string> {
  const { build } = await import('esbuild');
  const file = fileURLToPath(import.meta.url);
  const libs = resolve(dirname(file), '../../../../libs');
  // Without side effects, the modules that the function does not use are dropped.
  const ownModules: Plugin = {
    name: 'own-modules',
    setup(esbuild) {
      // Half of zod is messages in other languages.
      esbuild.onLoad({ filter: /\/zod\/v4\/locales\/index\.js$/ }, () => ({ contents: 'export {};' }));
      esbuild.onResolve({ filter: /^(#libs\/|\.)/ }, ({ path, resolveDir }) => {
        if (resolveDir.includes('/node_modules/')) return null;
        const target = path.startsWith('.') ? resolve(resolveDir, path) : `${path.replace('#libs', libs)}/src/index.js`;
        return { path: target.replace(/\.js$/, extname(file)), sideEffects: false };
      });
    },
  };
  const { outputFiles } = await build({
    stdin: { contents: `export { ${name} as run } from '${PARSER_MODULES[name]}';`, resolveDir: dirname(file) },
    bundle: true,
    write: false,
    minify: true,
    platform: 'node',
    format: 'iife',
    globalName: 'parser',
    legalComments: 'none',
    plugins: [ownModules],
  });
  return outputFiles.map(({ text }) => text).join('');
}
