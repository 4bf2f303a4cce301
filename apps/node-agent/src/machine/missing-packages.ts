import { existsSync } from 'node:fs';
import type { DocumentSections, SitesSection } from '#libs/contracts';
import { missingPackagesOf, type SitePort } from '#libs/host';
import { COPYING_PROGRAMS, KEEPING_PROGRAMS, USING_PROGRAMS } from '#libs/storage';
import { listMailNeeds } from '#libs/mail';

/** Programs or absolute paths, with the Debian package of each. */
type Needs = Readonly<Record<string, string>>;

const when = (isNeeded: boolean, needs: Needs): Needs => (isNeeded ? needs : {});

/** Lists what the hosting sections of a node's document need. `newestPhp` is the newest installed version. */
export function listNeeds(sections: DocumentSections, newestPhp: string | undefined): Needs {
  const {
    stores = [],
    mounts = [],
    copies = [],
    databaseServers = [],
    databaseSockets = [],
    sites,
    uploads,
    dns,
    mail,
  } = sections;
  return {
    ...when(stores.length > 0, KEEPING_PROGRAMS),
    ...when(mounts.length > 0, USING_PROGRAMS),
    ...when(copies.length > 0 || sections.identityData !== undefined, COPYING_PROGRAMS),
    ...when(databaseServers.length > 0, { 'mariadb-dump': 'mariadb-client' }),
    ...when(
      databaseServers.some(({ external }) => external === null),
      { mariadbd: 'mariadb-server' },
    ),
    ...when(
      databaseServers.some(({ pair }) => pair !== null),
      { 'mariadb-backup': 'mariadb-backup' },
    ),
    ...when(databaseSockets.length > 0, { socat: 'socat' }),
    ...when(uploads !== undefined, { proftpd: 'proftpd-core', '/usr/lib/proftpd/mod_sftp.so': 'proftpd-mod-crypto' }),
    ...when(dns !== undefined, { knotd: 'knot' }),
    ...(mail === undefined ? {} : listMailNeeds(mail)),
    ...(sites === undefined ? {} : listNeedsOfSites(sites, newestPhp)),
  };
}

function listNeedsOfSites({ served, mailRelay }: SitesSection, newestPhp: string | undefined): Needs {
  const needs: Record<string, string> = {
    nginx: 'nginx-light',
    ...when(mailRelay !== undefined, { msmtp: 'msmtp' }),
    ...when(
      served.some(({ usesApache }) => usesApache === true),
      { apache2: 'apache2-bin', '/etc/mime.types': 'media-types' },
    ),
  };
  for (const { php, phpSettings, databaseServiceId } of served) {
    if (!php) continue;
    // Without a version, the names are those of Debian's default packages.
    const version = phpSettings?.version ?? newestPhp ?? '';
    needs[`php-fpm${version}`] = `php${version}-fpm`;
    if (databaseServiceId !== undefined) needs[`/usr/share/php${version}-mysql`] = `php${version}-mysql`;
  }
  return needs;
}

/** Lists the Debian packages that this node needs for hosting, and lacks. */
export async function findMissingPackages(
  sections: DocumentSections | undefined,
  port: Pick<SitePort, 'programs'>,
): Promise<string[]> {
  if (sections === undefined) return [];
  const versions = sections.sites === undefined ? [] : [...(await port.programs()).phpFpm.keys()];
  const needs = Object.entries(listNeeds(sections, versions.at(-1)));
  const programs = needs.filter(([name]) => !name.startsWith('/'));
  const missingFiles = needs.filter(([name]) => name.startsWith('/') && !existsSync(name));
  return [...(await missingPackagesOf(Object.fromEntries(programs))), ...missingFiles.map(([, name]) => name)].sort();
}
