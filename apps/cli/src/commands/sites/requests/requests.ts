import { type Command, Option } from 'commander';
import type { Schemas } from '#libs/api-client';
import { INDEX_ORDERS } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import type { SessionOf } from '../../../session.js';
import { fieldColumns } from '../../../kinds/field-columns.js';
import { fieldFlags } from '../../../kinds/field-flags.js';
import { addKindCommands } from '../../../kinds/kind-commands.js';
import type { Prompt } from '../../../prompt.js';

export interface RequestOptions {
  readonly canonicalHost?: string;
  readonly indexOrder?: Schemas['IndexOrder'];
  readonly fallbackPage?: string;
  readonly forbiddenPage?: string;
  readonly notFoundPage?: string;
  readonly serverErrorPage?: string;
}

/** Adds `sites redirects` and `sites protected-directories`, each with `list | show | add | update | remove`. */
export function addRequestRules(sites: Command, sessionOf: SessionOf, prompt: Prompt): void {
  for (const kind of [kindOf('redirect'), kindOf('protected-directory')]) {
    const noun = sites.command(kind.plural.replace(' ', '-')).description(`manage the ${kind.plural} of sites`);
    addKindCommands(noun, sessionOf, { kind, columns: fieldColumns(kind), flags: fieldFlags(kind, prompt) });
  }
}

/** Adds the flags for a site's canonical host, index order, fallback and error pages. */
export const withRequestFlags = (command: Command): Command =>
  command
    .option('--canonical-host <name>', 'redirect all other names of the site to this one, or "default" for none')
    .addOption(new Option('--index-order <order>', 'whether index.php or index.html wins').choices(INDEX_ORDERS))
    .option('--fallback-page <path>', 'page for paths without a file, such as /index.html; "none" or "default"')
    .option('--forbidden-page <path>', 'page for status 403, such as /403.html, or "default"')
    .option('--not-found-page <path>', 'page for status 404, such as /404.html, or "default"')
    .option('--server-error-page <path>', 'page for when PHP or Apache does not answer, or "default"');

export function requestSpecOf(options: RequestOptions): Pick<Schemas['SiteSpecPatch'], 'requestSettings'> {
  const { canonicalHost, indexOrder, fallbackPage, forbiddenPage, notFoundPage, serverErrorPage } = options;
  const given = Object.entries({
    canonicalHost,
    indexOrder,
    fallbackPage,
    forbiddenPage,
    notFoundPage,
    serverErrorPage,
  })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [name, value === 'default' ? null : value] as const);
  return given.length === 0 ? {} : { requestSettings: Object.fromEntries(given) };
}
