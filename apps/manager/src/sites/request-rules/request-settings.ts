import type { RequestSettings } from '#libs/contracts';
import { servedNames, shownDomain, toHostName } from '#libs/sites';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { SiteRequestSettings } from './request-settings.dto.js';

/** As on cPanel hosts, where a forgotten `index.html` does not hide the application. */
export const NEW_REQUEST_SETTINGS: RequestSettings = { indexOrder: 'php-first' };

/** Applies the written settings, and checks them against the domains that the site will have. `at` points to the site. */
export function mergeRequestSettings(
  present: RequestSettings,
  written: SiteRequestSettings | undefined,
  domains: readonly string[],
  at: string,
): RequestSettings {
  const given = Object.entries(written ?? {}).filter(([, value]) => value !== undefined);
  const all = Object.entries<unknown>({ ...present, ...Object.fromEntries(given) });
  const merged: RequestSettings = Object.fromEntries(all.filter(([, value]) => value !== null));
  if (merged.canonicalHost === undefined) return merged;
  const canonicalHost = toHostName(merged.canonicalHost);
  const names = servedNames(domains).filter((name) => !name.startsWith('*.'));
  if (names.includes(canonicalHost)) return { ...merged, canonicalHost };
  throw invalidInput([
    written?.canonicalHost === undefined
      ? {
          pointer: `${at}/spec/domains`,
          message: `must include the canonical host ${shownDomain(canonicalHost)}`,
          hint: 'Change or remove the canonical host first.',
        }
      : {
          pointer: `${at}/spec/requestSettings/canonicalHost`,
          message: "must be one of the site's domains, with or without www.",
        },
  ]);
}

/** Shows every setting, so that applying an export also removes the settings that were added since. */
export const showRequestSettings = (settings: RequestSettings): SiteRequestSettings => ({
  canonicalHost: settings.canonicalHost ?? null,
  indexOrder: settings.indexOrder ?? 'html-first',
  fallbackPage: settings.fallbackPage ?? null,
  forbiddenPage: settings.forbiddenPage ?? null,
  notFoundPage: settings.notFoundPage ?? null,
  serverErrorPage: settings.serverErrorPage ?? null,
});
