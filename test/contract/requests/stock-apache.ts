import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from '#libs/testing';
import { withApt } from '../../../lab/src/programs/apt.js';
import { LocalPrograms } from '../../../lab/src/programs/local-programs.js';
import { mustRun, Runner } from '../../../lab/src/programs/runner.js';

/** Where Debian's PHP-FPM puts its configuration for Apache, whether or not Apache is installed. */
const PHP_CONFIGURATIONS = '/etc/apache2/conf-available';
/** What the script of the package enables besides its lists, and what PHP-FPM asks the admin to enable. */
const MORE_MODULES = ['mpm_event', 'authz_core', 'authn_core', 'proxy', 'proxy_fcgi'];

export interface StockApache {
  readonly port: number;
  stop(): Promise<void>;
}

/** Unpacks the package `apache2`, and enables the modules and configurations that its installation would enable. */
async function unpackConfiguration(root: string): Promise<string> {
  const runner = new Runner(new LocalPrograms());
  const [file = ''] = await withApt(runner, join(root, 'packages'), (apt) => apt.download(['apache2']));
  await mustRun(runner, ['dpkg-deb', '--raw-extract', file, join(root, 'package')]);
  const script = await readFile(join(root, 'package/DEBIAN/postinst'), 'utf8');
  const listOf = (pattern: RegExp): string[] => pattern.exec(script)?.[1]?.match(/[\w-]+/g) ?? [];
  const etc = join(root, 'package/etc/apache2');
  const enabled = {
    mods: [...listOf(/for module in (authz_host[^;]+);/), ...MORE_MODULES],
    conf: listOf(/for conf in (charset[^;]+);/),
  };
  for (const [kind, names] of Object.entries(enabled))
    for (const name of names.flatMap((one) => [`${one}.load`, `${one}.conf`])) {
      const source = join(etc, `${kind}-available`, name);
      if (existsSync(source)) await symlink(source, join(etc, `${kind}-enabled`, name));
    }
  return etc;
}

/** Serves a directory on a loopback port as Debian's Apache and PHP-FPM serve `/var/www/html`. */
export async function startStockApache(root: string, documentRoot: string): Promise<StockApache> {
  await mkdir(root);
  const [etc, port, socket] = [await unpackConfiguration(root), await freePort(), join(root, 'php.sock')];
  const php = (await readdir(PHP_CONFIGURATIONS)).findLast((name) => /^php.*-fpm\.conf$/.test(name)) ?? '';
  const edit = async (from: string, to: string, old: string | RegExp, text: string): Promise<void> =>
    writeFile(join(etc, to), (await readFile(from, 'utf8')).replace(old, text));
  await edit(join(PHP_CONFIGURATIONS, php), 'conf-enabled/php.conf', /\/run\/php\/[^|]+/, socket);
  await edit(join(etc, 'apache2.conf'), 'apache2.conf', '<Directory /var/www/>', `<Directory ${documentRoot}/>`);
  await writeFile(
    join(etc, 'ports.conf'),
    `Listen 127.0.0.1:${port}\nServerName localhost\nDocumentRoot ${documentRoot}\n`,
  );
  const pool = `user = www-data\nlisten = ${socket}\nlisten.owner = www-data\npm = static\npm.max_children = 1`;
  await writeFile(join(root, 'php.conf'), `[global]\nerror_log = ${root}/php.log\n[www]\n${pool}\n`);
  const env = {
    APACHE_RUN_USER: 'www-data',
    APACHE_RUN_GROUP: 'www-data',
    APACHE_PID_FILE: join(root, 'apache.pid'),
    APACHE_RUN_DIR: root,
    APACHE_LOG_DIR: root,
  };
  const options = { env, stdio: 'inherit', detached: true } as const;
  const servers: ChildProcess[] = [
    spawn(`/usr/sbin/php-fpm${/[\d.]+/.exec(php)?.[0]}`, ['-F', '-y', join(root, 'php.conf')], options),
    spawn('/usr/sbin/apache2', ['-d', etc, '-f', join(etc, 'apache2.conf'), '-DFOREGROUND'], options),
  ];
  const ends = servers.map((server) => once(server, 'exit'));
  return {
    port,
    stop: async () => {
      for (const server of servers) server.kill();
      await Promise.all(ends);
    },
  };
}
