import { PURGE_FILE_VARIABLE } from './page-cache.js';
import { DEFAULT_UPLOAD_MEGABYTES, type PhpPool, type WebPlaces } from './site.js';
import { word } from './word.js';

/** How long running requests may take to finish when their site is paused or the node stops serving. */
export const PHP_GRACE_SECONDS = 10;
/** A little longer than nginx waits for a response. */
const REQUEST_SECONDS = 330;

/** The directory with the socket `USER.sock` and the configuration `USER.conf` of each site's PHP-FPM. */
export const poolsDirectoryOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/pools`;

/** Names a site's Apache and its files. The dot prevents a clash with a PHP-FPM, which is named after its user. */
export const apacheNameOf = (user: string): string => `${user}.apache`;

/** The directory with the sendmail program of the sites, and its socket. */
export const mailDirectoryOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/mail`;

/** Calls Perl explicitly, because `/run` is mounted noexec. Libraries such as Symfony Mailer insist on `-t`. */
export const sendmailCommandOf = (places: WebPlaces): string =>
  `/usr/bin/perl ${word(mailDirectoryOf(places))}/sendmail.pl -t -i`;

/** The shell command that stands in for sendmail while sites cannot send mail. */
export const MAIL_REFUSAL = 'echo This cluster has neither a mail relay nor a mail service. >&2 && false';

/**
 * Renders the configuration of one site's PHP-FPM. It names no user and no log, because the launcher starts the master
 * as the site's user, with the socket and the log already open.
 */
export function renderPhpFpm(pool: PhpPool, places: WebPlaces): string {
  const { user, workers, settings } = pool;
  const home = `${word(places.www)}/${word(user)}`;
  const uploadMegabytes = settings.uploadLimitMegabytes ?? DEFAULT_UPLOAD_MEGABYTES;
  const variables = Object.entries(pool.variables ?? {}).map(([name, value]) => `env[${name}] = "${value}"\n`);
  return `; Written by directorate-agent; what is changed here is overwritten.
[global]
error_log = /dev/null
log_level = warning
log_limit = 4096
daemonize = no
; A replaced master finishes its requests beside the new one, so nothing waits for this.
process_control_timeout = ${REQUEST_SECONDS}s

[site-${word(user)}]
listen = ${word(poolsDirectoryOf(places))}/${word(user)}.sock
pm = ondemand
pm.max_children = ${workers}
pm.process_idle_timeout = 10s
pm.max_requests = 1000
request_terminate_timeout = ${REQUEST_SECONDS}s
${renderLateTimeout(pool)}; PHP's errors go to the site's own log, and not to the error log of nginx, which all sites share.
catch_workers_output = yes
php_admin_flag[fastcgi.logging] = off
env[PATH] = /usr/local/bin:/usr/bin:/bin
env[TMPDIR] = ${home}/tmp
${variables.join('')}${renderPathSettings(pool, home)}
php_admin_value[sys_temp_dir] = ${home}/tmp
php_admin_value[upload_tmp_dir] = ${home}/tmp
php_admin_value[session.save_path] = ${home}/tmp
; A .user.ini may lower this. post_max_size stays the ceiling of every upload.
php_value[upload_max_filesize] = ${uploadMegabytes}M
php_admin_value[post_max_size] = ${uploadMegabytes}M
; The agent removes old session files, so that no visitor waits for that. Only PHP can remove sessions from a database.
php_value[session.gc_probability] = ${pool.hasSessionFiles === true ? 0 : 1}
php_value[session.gc_divisor] = 100
${renderChosenSettings(pool)}${renderDatabaseSocket(pool.databaseSocket)}${renderMailSettings(pool, places)}`;
}

/** Without this, a script could keep its worker for ever after `fastcgi_finish_request()`. PHP before 7.3 refuses it. */
const renderLateTimeout = ({ program }: PhpPool): string =>
  /php-fpm(5\.\d|7\.[0-2])$/.test(program) ? '' : 'request_terminate_timeout_track_finished = yes\n';

function renderPathSettings({ settings, isSandboxed, cachesLinks, variables }: PhpPool, home: string): string {
  // With this setting, PHP opens every script on every request, which is most of a page's NFS traffic.
  const links = `php_admin_value[opcache.revalidate_path] = ${cachesLinks === true ? 0 : 1}`;
  const allowed = [`${home}/`, '/usr/share/php/', variables?.[PURGE_FILE_VARIABLE]].filter(
    (path) => path !== undefined,
  );
  // Without open_basedir, PHP caches resolved paths. A short lifetime lets it notice a deployment that changes a link.
  return (settings.openBasedir ?? isSandboxed !== true)
    ? `${links}\nphp_admin_value[open_basedir] = ${allowed.join(':')}`
    : `${links}\nphp_admin_value[realpath_cache_ttl] = 2`;
}

/** These are defaults, which the site's own `.user.ini` and `ini_set()` can override. */
function renderChosenSettings({ settings, hasShortTags }: PhpPool): string {
  const { memoryLimitMegabytes, displayErrors } = settings;
  const values = {
    memory_limit: memoryLimitMegabytes === undefined ? undefined : `${memoryLimitMegabytes}M`,
    max_execution_time: settings.timeLimitSeconds,
    max_input_vars: settings.maxInputVars,
    'session.gc_maxlifetime': settings.sessionLifetimeSeconds,
    display_errors: displayErrors === undefined ? undefined : Number(displayErrors),
    short_open_tag: hasShortTags === true ? 1 : undefined,
  };
  return Object.entries(values)
    .map(([name, value]) => (value === undefined ? '' : `php_value[${name}] = ${value}\n`))
    .join('');
}

const renderDatabaseSocket = (path: string | undefined): string =>
  path === undefined
    ? ''
    : ['mysqli', 'pdo_mysql'].map((driver) => `php_admin_value[${driver}.default_socket] = ${word(path)}\n`).join('');

/**
 * Sites cannot gain privileges, and Postfix's sendmail retries for ever without them. A missing configuration directory
 * makes it exit at once. That is not enough for `mail()`, which takes this exit status for success.
 */
function renderMailSettings({ usesMailRelay, hasPostfix }: PhpPool, places: WebPlaces): string {
  const sendmail = `php_admin_value[sendmail_path] = "${usesMailRelay === true ? sendmailCommandOf(places) : MAIL_REFUSAL}"\n`;
  if (hasPostfix === true) return `${sendmail}env[MAIL_CONFIG] = /sites-cannot-use-postfix\n`;
  return usesMailRelay === true ? sendmail : '';
}
