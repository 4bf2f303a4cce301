import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';

/**
 * Returns the text of a file beside a module, such as a Perl program. Pass `import.meta.url` and a literal path, so that
 * a bundle gets the text in place of the call. A running agent then keeps its own programs while its package is upgraded.
 */
export function embedFile(moduleUrl: string, path: `./${string}`): string {
  return readFileSync(new URL(path, moduleUrl), 'utf8');
}

const CALL = /\bembedFile\(\s*import\.meta\.url,\s*(?:'(\.\/[^']+)',?\s*\))?/g;

/** Makes esbuild replace each call of `embedFile` with the file's text. */
export const inlineEmbeddedFiles: Plugin = {
  name: 'inline-embedded-files',
  setup(esbuild) {
    esbuild.onLoad({ filter: /\/(apps|libs|test)\/.*\.[jt]s$/ }, ({ path: module }) => {
      const source = readFileSync(module, 'utf8');
      const contents = source.replaceAll(CALL, (_call, path?: `./${string}`) => {
        if (path === undefined) throw new Error(`${module} must pass a literal path to embedFile.`);
        return JSON.stringify(embedFile(pathToFileURL(module).href, path));
      });
      return contents === source ? null : { contents, loader: 'default' };
    });
  },
};
