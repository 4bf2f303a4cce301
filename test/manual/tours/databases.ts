import { type PageFixture, PASSWORD, TOLERATE_SLOW_NODES } from '../fixture.js';
import { OUTSIDE, startServer } from '../outside.js';

const EXTERNAL_SERVER = `mariadb-install-db --no-defaults --user=mysql --datadir=/run/directorate-db/data --skip-test-db
  echo "CREATE USER admin IDENTIFIED BY '${PASSWORD}';
    GRANT ALL PRIVILEGES ON *.* TO admin WITH GRANT OPTION;" >/run/directorate-db/init.sql
  ${startServer(
    3306,
    'mariadbd --no-defaults --user=mysql --datadir=/run/directorate-db/data --socket=mysqld.sock --skip-name-resolve --init-file=/run/directorate-db/init.sql',
  )}`;
const REMOVE_DATABASE = 'directorate databases remove shop shop_wp --wait';

/** It needs the site `shop`, and the nodes `node-1`, `db-1` and `db-2`. */
export const DATABASES: PageFixture = {
  page: 'databases.md',
  before: TOLERATE_SLOW_NODES,
  steps: {
    'directorate databases removed': {
      before: `directorate databases users remove shop shop_wp --wait; ${REMOVE_DATABASE}`,
      shows: /shop_wp/,
    },
    'directorate databases import shop shop_wp ./': {
      before: `directorate databases add shop shop_wp --wait; echo 'CREATE OR REPLACE TABLE posts (title text);' | gzip >old.sql.gz`,
    },
    'directorate files imports upload': { before: 'zgrep -q posts new.sql.gz' },
    'directorate databases services list': { isRepeated: true, shows: /^(?=.*\bdb-2\b).* up\b/m },
    'directorate databases services update main --node db-2': { before: (hosts) => hosts.powerOff('db-1') },
    'directorate databases services add hosted': { before: (hosts) => hosts.mustRun(OUTSIDE, EXTERNAL_SERVER) },
    'directorate databases add shop shop_wp --service': {
      before: `${REMOVE_DATABASE}; directorate databases purge shop_wp --confirm shop_wp --wait`,
    },
  },
};
