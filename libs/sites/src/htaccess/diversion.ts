import type { Directive } from './directives.js';

/** A directory, followed by the requested path or by a front controller. */
const TARGET = /^(\/?(?:[\w.-]+\/){0,5}?[\w.-]+)(?:\/?(?:\$\d|%\{REQUEST_URI\})$|\/(?:index|app)\.php)/;
/**
 * Matches the directories into which frameworks rewrite all requests, to hide the code and data beside them. Such a rule
 * applies even if its condition names another host, because the site may have had that name on its former server.
 */
export const PUBLIC_DIRECTORY = /\/(public|webroot)\/$/;

/** Whether a pattern names no path other than its exceptions, as in `^(.*)$`, `^(?!public/)(.*)` and `!^public/`. */
const isCatchAll = (source: string): boolean =>
  source.startsWith('!') || (/^\^$|\./.test(source) && !/\w/.test(source.replaceAll(/\(\?![^()]*\)/g, '')));

/**
 * Recognizes a rewrite rule that sends all requests into a subdirectory, and so hides the files beside it. Returns that
 * subdirectory as a URL path that starts and ends with a slash, or null for any other rule.
 */
export function findDiversion({ args: [source = '', substitution = ''] }: Directive, directory: string): string | null {
  const [, path] = TARGET.exec(substitution) ?? [];
  if (path === undefined || !isCatchAll(source)) return null;
  const target = `${path.startsWith('/') ? '' : directory}${path}/`;
  return target === directory || !target.startsWith(directory) || /\.(php)?\//.test(target) ? null : target;
}

export function explainDiversion(target: string, directory: string): string {
  const name = target.slice(1, -1).slice(0, 100);
  const remedy = directory === '/' ? `Set the document root to ${name}, or turn Apache on.` : 'Turn Apache on.';
  return `Requests are not sent into ${name}, and visitors get 403 for the files that this rule hides. ${remedy}`;
}
