import { isUtf8 } from 'node:buffer';
import { sqlName, type SurveyedApplication } from '#libs/contracts';

/** A file of the account. Each character of its text stands for one byte. */
export interface HomeFile {
  readonly path: string;
  readonly text: string;
}

export interface Application extends SurveyedApplication {
  /** Null if the file has none, or one that is not UTF-8. */
  readonly password: string | null;
}

export interface ReadConfiguration {
  readonly applications: readonly Application[];
  /** The paths that each file names, which are absolute or start with `../`. */
  readonly references: readonly { readonly file: string; readonly path: string }[];
}

interface Setting {
  /** In lower case, and without underscores. */
  readonly key: string;
  readonly value: string;
  /** Where the value starts in the file. */
  readonly offset: number;
}

interface Token {
  readonly text: string;
  readonly isString: boolean;
  readonly offset: number;
}

const KNOWN_FILES: readonly (readonly [RegExp, string])[] = [
  [/(^|\/)wp-config\.php$/, 'WordPress'],
  [/(^|\/)configuration\.php$/, 'Joomla'],
  [/(^|\/)sites\/[^/]+\/settings\.php$/, 'Drupal'],
  [/(^|\/)app\/etc\/env\.php$/, 'Magento'],
  [/(^|\/)(app\/config\/parameters|config\/settings\.inc)\.php$/, 'PrestaShop'],
  [/(^|\/)LocalSettings\.php$/, 'MediaWiki'],
];
export const UNKNOWN_APPLICATION = 'PHP application';

const PHP_TOKEN =
  /\/\*[\s\S]*?(?:\*\/|$)|(?:\/\/|#)[^\n]*|'((?:[^'\\]|\\[\s\S]?)*)(?:'|$)|"((?:[^"\\]|\\[\s\S]?)*)(?:"|$)|(\w+|=>|[=,;(.[])/g;
const ENV_LINE = /^([ \t]*(?:export )?(\w+)[ \t]*=[ \t]*)(?:"([^"\n]*)"|'([^'\n]*)'|([^\s#]*))/gm;
const DATABASE_URL = /^(?:mysql|mariadb):\/\/([^:@/]+):?([^@]*)@([^:/]+)[^/]*\/([\w-]+)/d;
const DSN = /^mysql:host=([^;]+);(?:port=\d+;)?dbname=([\w-]+)/d;

const PREFIX = '^(?:wg)?(db|database|mysql|sql)';
const KEYS = {
  database: new RegExp(`${PREFIX}(?:name|database|db)?$`),
  user: new RegExp(`${PREFIX}?user(?:name)?$`),
  password: new RegExp(`${PREFIX}?(?:pass|passwd|password|pwd)$`),
  host: new RegExp(`${PREFIX}?(?:host|hostname|server|servername)$`),
};
/** These values of `$db` name a driver, or a database of Redis. */
const NO_DATABASE = /^(\d+|mysqli?|pgsql|sqlite3?|default)$/i;
/** How many settings may lie between the name of a database and the other settings of its connection. */
const NEAR = 8;
const PER_FILE_MAX = 20;

/** Finds the database connections and the paths in configuration files. It runs none of their code. */
export function readConfiguration(files: readonly HomeFile[], homes: readonly string[]): ReadConfiguration {
  return {
    applications: files.flatMap(readApplications),
    references: files.flatMap(({ path: file, text }) => findPaths(text, homes).map((path) => ({ file, path }))),
  };
}

function readApplications({ path, text }: HomeFile): Application[] {
  const isEnv = /(^|\/)\.env[^/]*$/.test(path);
  const settings = (isEnv ? readEnv(text) : path.endsWith('.php') ? readPhp(text) : []).flatMap(splitUrl);
  const name = KNOWN_FILES.find(([pattern]) => pattern.test(path))?.[1] ?? UNKNOWN_APPLICATION;
  const found = settings.flatMap(({ key, value: database }, index): Application[] => {
    if (!KEYS.database.test(key) || NO_DATABASE.test(database) || !sqlName.safeParse(database).success) return [];
    const [user, password, host] = [KEYS.user, KEYS.password, KEYS.host].map((keys) =>
      findNearest(settings, index, keys),
    );
    if (user === undefined || !sqlName.safeParse(user.value).success) return [];
    const isRemote =
      host !== undefined && /^[\w.:/[\]-]{1,300}$/.test(host.value) && !/^localhost(:\d+)?$/.test(host.value);
    const secret = password === undefined ? null : Buffer.from(password.value, 'latin1');
    return [
      {
        name,
        file: path,
        database,
        user: user.value,
        password: secret !== null && isUtf8(secret) ? secret.toString() : null,
        host: isRemote ? { text: host.value, offset: host.offset } : null,
      },
    ];
  });
  return found.slice(0, PER_FILE_MAX);
}

/** A key such as `DB_HOST` wins over a plain `host`, which may belong to the mail server. */
function findNearest(settings: readonly Setting[], index: number, keys: RegExp): Setting | undefined {
  const start = Math.max(0, index - NEAR);
  const candidates = settings.slice(start, index + NEAR + 1).flatMap((setting, position) => {
    const match = keys.exec(setting.key);
    return match === null
      ? []
      : { setting, rank: Math.abs(start + position - index) + (match[1] === undefined ? NEAR : 0) };
  });
  return candidates.sort((one, other) => one.rank - other.rank)[0]?.setting;
}

const toSetting = (key: string, value: string, offset: number): Setting => ({
  key: key.toLowerCase().replaceAll('_', ''),
  value,
  offset,
});

const readEnv = (text: string): Setting[] =>
  [...text.matchAll(ENV_LINE)].map(({ 1: start = '', 2: key = '', 3: double, 4: single, 5: bare, index }) =>
    toSetting(key, double ?? single ?? bare ?? '', index + start.length + (bare === undefined ? 1 : 0)),
  );

function readPhp(text: string): Setting[] {
  const tokens = [...text.matchAll(PHP_TOKEN)].flatMap(({ 1: single, 2: double, 3: word, index }): Token[] => {
    if (word !== undefined) return [{ text: word, isString: false, offset: index }];
    const value = single?.replaceAll(/\\(['\\])/g, '$1') ?? double?.replaceAll(/\\(["\\$])/g, '$1');
    return value === undefined ? [] : [{ text: value, isString: true, offset: index + 1 }];
  });
  return tokens.flatMap(({ text: value, isString, offset }, index) => {
    const before = (count: number): string => tokens[index - count]?.text ?? '';
    // The value of a concatenation is not known.
    if (!isString || tokens[index + 1]?.text === '.') return [];
    if (['=', '=>'].includes(before(1)) || (before(1) === ',' && before(4).toLowerCase() === 'define'))
      return toSetting(before(2), value, offset);
    const key = nameArgument(before);
    return key === undefined ? [] : toSetting(key, value, offset);
  });
}

const CONNECTION_ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  mysqli: ['dbhost', 'dbuser', 'dbpass', 'dbname'],
  mysqli_connect: ['dbhost', 'dbuser', 'dbpass', 'dbname'],
  pdo: ['dsn', 'dbuser', 'dbpass'],
};

/** Names an argument of a call that opens a connection, if all arguments before it are single tokens. */
function nameArgument(before: (count: number) => string): string | undefined {
  const position = [0, 1, 2, 3].find((count) => before(2 * count + 1) !== ',');
  if (position === undefined || before(2 * position + 1) !== '(') return undefined;
  const call = before(2 * position + 2).toLowerCase();
  return Object.hasOwn(CONNECTION_ARGUMENTS, call) ? CONNECTION_ARGUMENTS[call]?.[position] : undefined;
}

/** Splits Symfony's `DATABASE_URL` and the data source name of PDO into their parts. */
function splitUrl(setting: Setting): Setting[] {
  const [url, dsn] = [DATABASE_URL.exec(setting.value), DSN.exec(setting.value)];
  const keys = url === null ? ['dbhost', 'dbname'] : ['dbuser', 'dbpass', 'dbhost', 'dbname'];
  const match = url ?? dsn;
  if (match === null) return [setting];
  const decode = (part: string): string =>
    part.replaceAll(/%([0-9a-f]{2})/gi, (_escape, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
  return keys.map((key, index) => ({
    key,
    value: decode(match[index + 1] ?? ''),
    offset: setting.offset + (match.indices?.[index + 1]?.[0] ?? 0),
  }));
}

function findPaths(text: string, homes: readonly string[]): string[] {
  const words = text.match(/[\w./-]{4,500}/g) ?? [];
  const paths = words.flatMap((word) => {
    if (homes.some((home) => word.startsWith(`${home}/`))) return word;
    return /^\/?\.\.\//.test(word) ? word.replace(/^\//, '') : [];
  });
  return [...new Set(paths)].slice(0, PER_FILE_MAX);
}
