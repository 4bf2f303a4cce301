import type { PhpSettings } from '#libs/contracts';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { Reports } from '../../fleet/node-reports/reports.js';
import { PhpReports } from './php-reports.js';
import { ALL_DEFAULT_LIMITS, type AllSiteLimits } from '../model/site-totals.js';
import type { SiteLimitsSpec, SitePhpSettings } from './site-php.dto.js';

/** The columns of a site that say how its PHP runs. They hold only what differs from the defaults. */
export interface PhpColumns {
  readonly phpSettings: PhpSettings;
  readonly limits: Partial<AllSiteLimits>;
}

interface WrittenPhp {
  readonly phpSettings?: SitePhpSettings;
  readonly limits?: SiteLimitsSpec;
}

export const DEFAULT_PHP_COLUMNS: PhpColumns = { phpSettings: {}, limits: {} };

function mergeFields(present: object, written: object | undefined): [string, unknown][] {
  const given = Object.entries(written ?? {}).filter(([, value]) => value !== undefined);
  return Object.entries({ ...present, ...Object.fromEntries(given) });
}

export function mergePhpSpec(present: PhpColumns, written: WrittenPhp): PhpColumns {
  const settings = mergeFields(present.phpSettings, written.phpSettings).filter(([, value]) => value !== null);
  const limits = mergeFields(present.limits, written.limits).filter(
    ([name, value]) => value !== ALL_DEFAULT_LIMITS[name as keyof AllSiteLimits],
  );
  return {
    phpSettings: Object.fromEntries(settings),
    limits: Object.fromEntries(limits),
  };
}

/** Refuses a new setting that some app server could not apply. `at` points to the site. */
export async function assertServable(
  reports: Reports,
  present: PhpColumns,
  { phpSettings }: WrittenPhp,
  at: string,
): Promise<void> {
  const version = phpSettings?.version ?? null;
  if (version !== null && version !== present.phpSettings.version) {
    const { versionsByNode } = new PhpReports(await reports.readAll());
    const lacking = [...versionsByNode].filter(([, versions]) => !versions.includes(version)).map(([node]) => node);
    const message = `PHP ${version} is not installed on ${lacking.join(', ')}`;
    const hint = `Install php${version}-fpm there. A node reports a new version within a minute.`;
    if (lacking.length > 0) throw invalidInput([{ pointer: `${at}/spec/phpSettings/version`, message, hint }]);
  }
}
