import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { accountSurvey } from '#libs/contracts';
import { readConfiguration } from './applications.js';

const read = (path: string, text: string) => readConfiguration([{ path, text }], ['/home/acme']);
const LOGIN = { database: 'acme_db', user: 'acme_user', password: 'p#w;d' };

describe(readConfiguration.name, () => {
  it.each([
    [
      'wp-config.php',
      'WordPress',
      `<?php\r\n/* define('DB_NAME', 'old'); */\r\n# define('DB_USER', 'old');\r\nDEFINE ( "DB_NAME" , "acme_db" );\r\ndefine('DB_USER','acme_user'); // it's new\r\ndefine('DB_PASSWORD','p#w;d');define('DB_HOST','127.0.0.1:3306');`,
    ],
    [
      'configuration.php',
      'Joomla',
      `<?php class JConfig { public $dbtype = 'mysqli'; public $host = '127.0.0.1:3306'; public $user = 'acme_user'; public $password = 'p#w;d'; public $db = 'acme_db'; public $dbprefix = 'j_'; public $ftp_host = 'ftp'; }`,
    ],
    [
      'sites/default/settings.php',
      'Drupal',
      `<?php /** @code 'database' => 'example', 'username' => 'sqluser' */ $databases['default']['default'] = array('database' => 'acme_db', 'username' => 'acme_user', 'password' => 'p#w;d', 'host' => '127.0.0.1:3306');`,
    ],
    [
      'app/etc/env.php',
      'Magento',
      `<?php return ['db' => ['connection' => ['default' => ['host' => '127.0.0.1:3306', 'dbname' => 'acme_db', 'username' => 'acme_user', 'password' => 'p#w;d']]], 'cache' => ['server' => 'redis', 'database' => '0']];`,
    ],
    [
      'app/config/parameters.php',
      'PrestaShop',
      `<?php return ['database_host' => '127.0.0.1:3306', 'database_port' => '', 'database_name' => 'acme_db', 'database_user' => 'acme_user', 'database_password' => 'p#w;d', 'mailer_host' => 'smtp'];`,
    ],
    [
      'LocalSettings.php',
      'MediaWiki',
      `<?php $wgServer = "https://wiki.example"; $wgDBtype = "mysql"; $wgDBserver = "127.0.0.1:3306"; $wgDBname = "acme_db"; $wgDBuser = "acme_user"; $wgDBpassword = "p#w;d";`,
    ],
    [
      'config.php',
      'PHP application',
      `<?php $CFG->dbhost = '127.0.0.1:3306'; $CFG->dbname = 'acme_db'; $CFG->dbuser = 'acme_user'; $CFG->dbpass = 'p#w;d';`,
    ],
    [
      'application/config/database.php',
      'PHP application',
      `<?php $db['default']['hostname'] = '127.0.0.1:3306'; $db['default']['username'] = 'acme_user'; $db['default']['password'] = 'p#w;d'; $db['default']['database'] = 'acme_db';`,
    ],
    ['db.php', 'PHP application', `<?php $link = mysqli_connect("127.0.0.1:3306", "acme_user", "p#w;d", "acme_db");`],
    [
      'connect.php',
      'PHP application',
      `<?php $pdo = new PDO('mysql:host=127.0.0.1:3306;dbname=acme_db;charset=utf8', 'acme_user', 'p#w;d');`,
    ],
    [
      '.env',
      'PHP application',
      `#DB_DATABASE=old\r\nDB_HOST=127.0.0.1:3306\r\nDB_DATABASE=acme_db\r\nDB_USERNAME='acme_user'\r\nDB_PASSWORD="p#w;d"\r\nREDIS_HOST=redis\r\n`,
    ],
  ])('finds the login and the place of the host in %s', (path, name, text) => {
    const { applications } = read(path, text);
    expect(applications).toEqual([
      { ...LOGIN, name, file: path, host: { text: '127.0.0.1:3306', offset: text.indexOf('127.0.0.1') } },
    ]);
  });

  it("splits Symfony's URL", () => {
    const text = 'DATABASE_URL="mysql://acme_user:p%23w%3Bd@127.0.0.1:3306/acme_db?serverVersion=8"';
    expect(read('.env.local', text).applications).toMatchObject([
      { ...LOGIN, host: { text: '127.0.0.1', offset: text.indexOf('127.') } },
    ]);
  });

  it('leaves localhost alone, and guesses no value that the code computes', () => {
    const config = (name: string) =>
      `<?php define('DB_NAME', ${name}); define('DB_USER', 'u'); define('DB_HOST', 'localhost:3306');`;
    expect(read('wp-config.php', config(`'acme_db'`)).applications).toMatchObject([{ host: null, password: null }]);
    for (const name of [`'acme_' . $stage`, `getenv('DB')`, '"acme_$stage"'])
      expect(read('wp-config.php', config(name)).applications).toEqual([]);
  });

  it('finds the paths in the home directory and above the file', () => {
    const { references } = read(
      'index.php',
      `<?php require __DIR__.'/../app/boot.php'; $data = "/home/acme/moodledata"; $other = '/home/acme2/x';`,
    );
    expect(references.map(({ path }) => path)).toEqual(['../app/boot.php', '/home/acme/moodledata']);
  });

  it('reads back any password that PHP would, wherever it stands', async () => {
    const isRead = fc.property(
      fc.string({ unit: 'grapheme', minLength: 1 }),
      fc.stringMatching(/^[\w '"/#]*$/),
      (password, comment) => {
        const literal = Buffer.from(password.replaceAll(/['\\]/g, '\\$&')).toString('latin1');
        const text = `<?php // ${comment}\ndefine('DB_PASSWORD', '${literal}'); define('DB_NAME', 'acme_db'); define('DB_USER', 'acme_user');`;
        expect(read('wp-config.php', text).applications).toMatchObject([{ ...LOGIN, password }]);
      },
    );
    await fc.assert(isRead, { seed: 20_270_102, numRuns: 300 });
  });

  it('does not damage a password in Latin-1', () => {
    const text = `<?php define('DB_PASSWORD', 'gr\xfcn'); define('DB_NAME', 'acme_db'); define('DB_USER', 'acme_user');`;
    expect(read('wp-config.php', text).applications).toMatchObject([{ ...LOGIN, password: null }]);
  });

  it('reads only valid applications from damaged files', async () => {
    const piece = fc.oneof(
      fc.string({ unit: 'binary-ascii' }),
      fc.constantFrom("'", '"', '/*', '\\', "$db='a';", "$user='b';", '$host=', '\nDB_HOST=', '\nDB_NAME=a\nDB_USER=b'),
    );
    const isValid = fc.property(fc.array(piece), fc.constantFrom('db.php', '.env'), (pieces, path) => {
      expect(
        accountSurvey.shape.applications.safeParse(read(path, pieces.join('')).applications).error,
      ).toBeUndefined();
    });
    await fc.assert(isValid, { seed: 20_270_102, numRuns: 300 });
  });
});
