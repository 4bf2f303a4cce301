import type { ServedSite } from '#libs/contracts';
import type { WebPrograms } from '#libs/host';

/** Returns the PHP-FPM of the version that the site has chosen, or else the newest. Null if it is not installed. */
export function findPhpProgram({ phpFpm }: WebPrograms, { phpSettings }: ServedSite): string | null {
  const version = phpSettings?.version;
  return (version === undefined ? [...phpFpm.values()].at(-1) : phpFpm.get(version)) ?? null;
}

/** Returns the directory that has `fpm` and `cli` with the settings of this PHP-FPM's version. */
export const findPhpSettingsDirectory = (phpFpm: string): string => `/etc/php/${phpFpm.replace(/^.*php-fpm/, '')}`;

/** Says which package a site needs and this node lacks. Null if none is missing. */
export function describeMissingProgram(programs: WebPrograms, site: ServedSite): string | null {
  if (lacksPhp(programs, site)) return describeMissingPhp(site);
  const lacksApache = site.usesApache === true && programs.apache === undefined;
  return lacksApache ? 'Apache is not installed: apt install apache2-bin media-types' : null;
}

export const lacksPhp = (programs: WebPrograms, site: ServedSite): boolean =>
  site.php && findPhpProgram(programs, site) === null;

function describeMissingPhp({ phpSettings }: ServedSite): string {
  const version = phpSettings?.version;
  return version === undefined
    ? 'PHP-FPM is not installed: apt install php-fpm'
    : `PHP ${version} is not installed: apt install php${version}-fpm`;
}
