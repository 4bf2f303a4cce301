import { expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { renderPhpFpm } from '#libs/sites';
import { webOfSites } from './web-of-sites.js';

const SERVICE = '01J9Z3N8Q4W7Y2T5R6V0X1B3DB';
const SHOP: ServedSite = {
  id: '01J9Z3N8Q4W7Y2T5R6V0X1B3C1',
  user: 'shop',
  uid: 200_001,
  store: 'main',
  domains: ['shop.example'],
  state: 'active',
  php: true,
  tls: null,
};

function listSocketSettings(site: ServedSite): string[] {
  const { pools } = webOfSites([site], {
    faults: new Map(),
    stateOfStore: () => 'working',
    phpProgramOf: () => '/usr/sbin/php-fpm8.2',
    usesMailRelay: false,
    apacheOf: () => null,
    hasCertificate: () => false,
  });
  const places = { state: '/state', run: '/run/web', cache: '/cache', www: '/srv/www', http: [], https: [] };
  const lines = pools.flatMap((pool) => renderPhpFpm(pool, places).split('\n'));
  return lines.filter((line) => line.includes('default_socket'));
}

it("PHP's localhost is the database service of the site, and is left alone for a site without one", () => {
  expect(listSocketSettings({ ...SHOP, databaseServiceId: SERVICE })).toEqual([
    `php_admin_value[mysqli.default_socket] = /run/directorate-db/${SERVICE}/mysqld.sock`,
    `php_admin_value[pdo_mysql.default_socket] = /run/directorate-db/${SERVICE}/mysqld.sock`,
  ]);
  expect(listSocketSettings(SHOP)).toEqual([]);
});
