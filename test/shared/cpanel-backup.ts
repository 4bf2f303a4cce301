import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hashDatabasePassword } from '#libs/pki';

export const ACCOUNT = {
  user: 'moved',
  domain: 'moved.example',
  database: 'moved_wp',
  password: 'the-former-password',
};

/** Writes the settings of a full cPanel backup. Its pages are in `homedir/public_html/blog`, as for an addon domain. */
export async function writeCpanelSettings(
  directory: string,
  more: Readonly<Record<string, string>> = {},
): Promise<void> {
  const { user, domain, database, password } = ACCOUNT;
  const describeHost = (name: string, aliases: string, root: string): string =>
    `---\ndocumentroot: /home/${user}/${root}\nhomedir: /home/${user}\nserveralias: ${aliases}\nservername: ${name}\n`;
  const files = {
    'userdata/main': '---\nmain_domain: first.example\n',
    'userdata/first.example': describeHost('first.example', 'www.first.example', 'public_html'),
    'userdata/blog.first.example': describeHost('blog.first.example', `${domain} www.${domain}`, 'public_html/blog'),
    'homedir/public_html/index.html': 'the main domain',
    'mysql/roundcube.sql': 'SELECT 1;',
    'mysql.sql': `-- cPanel mysql backup
GRANT USAGE ON *.* TO '${database}'@'localhost' IDENTIFIED BY PASSWORD '${hashDatabasePassword(password)}';
GRANT ALL PRIVILEGES ON \`${database.replace('_', '\\_')}\`.* TO '${database}'@'localhost';
`,
    [`cron/${user}`]: `MAILTO=""\n*/5 * * * * /usr/local/bin/php /home/${user}/public_html/blog/wp-cron.php\n`,
    [`dnszones/${domain}.db`]: `$TTL 14400\n${domain}. 14400 IN A 198.51.100.7\n`,
    ...more,
  };
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(directory, name)), { recursive: true });
    await writeFile(join(directory, name), text);
  }
}
