import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { renderWordpressConfig } from '../../../test/shared/clients/blog.js';
import type { HostingCluster } from '../../../test/scenarios/sites/hosting-cluster.js';
import type { ScenarioMember } from '../../../test/scenarios/support/machines.js';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';

export const HAND_MADE = {
  host: 'by-hand.example:8090',
  port: 8090,
  name: 'nginx, PHP-FPM and MariaDB by hand',
} as const;

const renderNginx = (directory: string): string => String.raw`user www-data;
worker_processes auto;
pid ${directory}/nginx.pid;
error_log ${directory}/error.log;
events {}
http {
  access_log ${directory}/access.log;
  gzip on;
  gzip_proxied any;
  server {
    listen ${HAND_MADE.port};
    root ${directory}/wordpress;
    index index.php;
    location / { try_files $uri $uri/ /index.php?$args; }
    location ~ \.php$ {
      include /etc/nginx/fastcgi.conf;
      fastcgi_param HTTP_HOST $http_host;
      fastcgi_pass unix:${directory}/php.sock;
    }
  }
}`;

const renderPhpFpm = (directory: string): string => `error_log = ${directory}/php.log
[www]
user = www-data
listen = ${directory}/php.sock
listen.owner = www-data
pm = static
pm.max_children = 5
php_admin_value[mysqli.default_socket] = ${directory}/db/socket`;

/** Sets up WordPress on a node as an admin would by hand: nginx, one PHP-FPM pool, and MariaDB on a local socket. */
export async function startHandMadeWordpress(cluster: HostingCluster, node: ScenarioMember): Promise<void> {
  const directory = join(cluster.directory, 'by-hand');
  const run = (...argv: string[]): Promise<string> => cluster.nodes.run(node, ...argv);
  const machine = cluster.nodes.machine(node);
  await mkdir(directory);
  await run('tar', '-xf', join(cluster.directory, 'imports/wordpress.tar.gz'), '-C', directory);
  await writeFile(join(directory, 'wordpress/wp-config.php'), renderWordpressConfig('wp', 'wp'));
  await writeFile(join(directory, 'nginx.conf'), renderNginx(directory));
  await writeFile(join(directory, 'php.conf'), renderPhpFpm(directory));
  const server = ['--no-defaults', '--user=mysql', `--datadir=${directory}/db`];
  await run('mariadb-install-db', ...server, '--skip-test-db');
  await run('chmod', '755', `${directory}/db`);
  await machine.spawn(['mariadbd', ...server, '--skip-networking', `--socket=${directory}/db/socket`]);
  await machine.spawn(['sh', '-c', 'exec $(ls /usr/sbin/php-fpm* | tail -1) -F -y "$0"', `${directory}/php.conf`]);
  await machine.spawn(['nginx', '-g', 'daemon off;', '-c', `${directory}/nginx.conf`]);
  const sql = `CREATE DATABASE wp; GRANT ALL ON wp.* TO wp@localhost IDENTIFIED BY 'wp'`;
  await eventually('MariaDB to start', PATIENCE_MS, () =>
    run('mariadb', '-S', `${directory}/db/socket`, '-e', sql).then(() => true),
  );
  const form = 'weblog_title=Blog&user_name=admin&admin_password=a&admin_password2=a&admin_email=owner@blog.example';
  await run(
    'curl',
    '-fsS',
    '-H',
    `Host: ${HAND_MADE.host}`,
    '-d',
    form,
    `http://${node.ipv4}:${HAND_MADE.port}/wp-admin/install.php?step=2`,
  );
}
