import { readdirSync } from 'node:fs';
import { MAX_PHP_EXTENSIONS } from '#libs/contracts';

/** Lists the extensions that Debian's packages have enabled for PHP-FPM. Each is a link such as `20-gd.ini`. */
export function listPhpExtensions(version: string): string[] {
  try {
    const names = readdirSync(`/etc/php/${version}/fpm/conf.d`, { withFileTypes: true })
      .filter((entry) => entry.isSymbolicLink())
      .flatMap(({ name }) => /^\d+-(\w{1,40})\.ini$/.exec(name)?.[1] ?? []);
    return [...new Set(names)].sort().slice(0, MAX_PHP_EXTENSIONS);
  } catch {
    return [];
  }
}
