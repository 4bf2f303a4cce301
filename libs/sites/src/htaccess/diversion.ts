import type { Directive } from './directives.js';
import { literal } from './pattern.js';
import type { Rewrite } from './rewrites.js';

/** A rewrite rule that sends all requests into a subdirectory, and so hides the files beside that directory. */
export interface Diversion {
  readonly directive: Directive;
  /** As a URL path that starts and ends with a slash. */
  readonly target: string;
  /** Matches the hidden paths. */
  readonly pattern: string;
}

/** A directory, followed by the requested path or by a front controller. */
const TARGET = /^(\/?(?:[\w.-]+\/){0,5}?[\w.-]+)(?:\/?(?:\$\d|%\{REQUEST_URI\})$|\/(?:index|app)\.php)/;
/** Frameworks keep their code and data beside these, so a condition that nginx cannot test counts as met. */
const PUBLIC_DIRECTORY = /\/(public|webroot)\/$/;
const MAX_EXCEPTIONS = 20;

/** Whether a pattern names no path other than its exceptions, as in `^(.*)$`, `^(?!public/)(.*)` and `!^public/`. */
const isCatchAll = (source: string): boolean =>
  source.startsWith('!') || (/^\^$|\./.test(source) && !/\w/.test(source.replaceAll(/\(\?![^()]*\)/g, '')));

/** Finds the first such rule of the `.htaccess` in `directory`. */
export function findDiversion(rewrites: readonly Rewrite[], directory: string): Diversion | null {
  const exceptions: string[] = [];
  for (const { directive, effect, pattern, widestPattern, testsFile } of rewrites) {
    // Such a rule has served the files that exist.
    if (effect === 'stops' && testsFile) return null;
    if (effect === 'stops' && pattern !== null && exceptions.length < MAX_EXCEPTIONS) exceptions.push(`(?!${pattern})`);
    const [source = '', substitution = ''] = directive.args;
    const [, path] = TARGET.exec(substitution) ?? [];
    if (effect !== 'other' || testsFile || path === undefined || !isCatchAll(source)) continue;
    const target = `${path.startsWith('/') ? '' : directory}${path}/`;
    const matching = PUBLIC_DIRECTORY.test(target) ? widestPattern : pattern;
    if (matching === null || target === directory || !target.startsWith(directory) || /\.(php)?\//.test(target))
      continue;
    // Some frameworks have an index.php beside the directory, for servers that do not rewrite.
    const served = String.raw`${literal(target)}|${literal(directory)}(?:index\x2ephp\z|\x2ewell\x2dknown/)`;
    return { directive, target, pattern: `^(?!${served})${exceptions.join('')}(?=${matching})` };
  }
  return null;
}

export function explainDiversion({ target }: Diversion, directory: string): string {
  const name = target.slice(1, -1).slice(0, 100);
  const remedy = directory === '/' ? `Set the document root to ${name}, or turn Apache on.` : 'Turn Apache on.';
  return `Requests are not sent into ${name}, and visitors get 403 for the files that this rule hides. ${remedy}`;
}
