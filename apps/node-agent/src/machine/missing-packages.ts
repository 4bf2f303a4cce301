import { existsSync } from 'node:fs';
import type { DocumentSections, PackageSet, SitesSection } from '#libs/contracts';
import { missingPackagesOf, type SitePort } from '#libs/host';
import { COPYING_PROGRAMS, KEEPING_PROGRAMS, USING_PROGRAMS } from '#libs/storage';
import { listMailNeeds } from '#libs/mail';

/** Programs or absolute paths, with the Debian package of each. */
type Needs = Readonly<Record<string, string>>;

const UPLOAD_NEEDS: Needs = { proftpd: 'proftpd-core', '/usr/lib/proftpd/mod_sftp.so': 'proftpd-mod-crypto' };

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
    ...when(uploads !== undefined, UPLOAD_NEEDS),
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
  return listMissing(Object.entries(listNeeds(sections, versions.at(-1))));
}

/** Lists the Debian packages that this node lacks for work that is not in its document yet. */
export async function findMissingOfSets(
  sets: readonly PackageSet[],
  port: Pick<SitePort, 'programs'>,
): Promise<string[]> {
  const php = [...(await port.programs()).phpFpm.keys()].at(-1) ?? '';
  const needs: Record<PackageSet, Needs> = {
    sites: {
      ...USING_PROGRAMS,
      nginx: 'nginx-light',
      socat: 'socat',
      [`php-fpm${php}`]: `php${php}-fpm`,
      [`/usr/share/php${php}-mysql`]: `php${php}-mysql`,
    },
    uploads: UPLOAD_NEEDS,
    store: KEEPING_PROGRAMS,
    database: { mariadbd: 'mariadb-server', 'mariadb-dump': 'mariadb-client' },
    voter: { '/usr/bin/etcd': 'etcd-server' },
    'director-pair': { keepalived: 'keepalived' },
    'store-replica': { drbdadm: 'drbd-utils' },
    'database-pair': { 'mariadb-backup': 'mariadb-backup' },
  };
  return listMissing(sets.flatMap((set) => Object.entries(needs[set])));
}

async function listMissing(needs: readonly (readonly [string, string])[]): Promise<string[]> {
  const programs = needs.filter(([name]) => !name.startsWith('/'));
  const missingFiles = needs.filter(([name]) => name.startsWith('/') && !existsSync(name));
  return [...(await missingPackagesOf(Object.fromEntries(programs))), ...missingFiles.map(([, name]) => name)].sort();
}
