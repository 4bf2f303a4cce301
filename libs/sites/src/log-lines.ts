/**
 * nginx's access log. The last fields are for the agent, which splits the log by site and counts the traffic. A visitor
 * cannot forge them, because nginx escapes quotes and line breaks in the fields before them.
 */
export const renderAccessLogFormat = (addressVariable: string): string =>
  `${addressVariable} $host [$time_iso8601] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" ` +
  '$request_time $directorate_user $request_length $bytes_sent $msec $directorate_cache_result';

export interface LogEntry {
  readonly atMs: number;
  readonly text: string;
}

export interface AccessEntry extends LogEntry {
  readonly user: string;
  readonly receivedBytes: number;
  readonly sentBytes: number;
  /** Present if the request was for a page of a site with the page cache. */
  readonly cacheResult?: 'hit' | 'miss';
}

export interface ErrorEntry extends LogEntry {
  /** The requested host name, in lower case and without a port. */
  readonly host: string;
}

const ACCESS_END = /^" [\d.]+( (\S+) (\d{1,15}) (\d{1,15}) (\d{1,11})\.(\d{3})(?: (hit|miss|-))?)$/;
const ERROR_START = /^(\d{4})\/(\d\d)\/(\d\d) (\d\d:\d\d:\d\d) (\[\w+\]) \d+#\d+: \*\d+ /;
const ERROR_REQUEST = ', request: "';
/** Anchored at both ends, because the visitor chooses the text of the request and of the referrer. */
const ERROR_END = /^\S+ (\S+) HTTP\/[\d.]+"(?:, upstream: "[^"]*")?, host: "([^"]*)"(?:, referrer: "[^"]*")?$/;
const PHP_LINE = /^\[(\d\d)-(\w{3})-(\d{4}) (\d\d:\d\d:\d\d)(?:\.\d+)?\] (.*)$/s;
const PHP_WORKER_OUTPUT = /^WARNING: \[pool \S+\] child \d+ said into std\w+: "(?:(?:NOTICE: )?PHP message: )?(.*)"/s;
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/** Returns null for a line in another format, such as that of release 0.2. */
export function parseAccessLine(line: string): AccessEntry | null {
  const [, ownFields, user = '', received, sent, seconds, ms, cacheResult] =
    ACCESS_END.exec(line.slice(line.lastIndexOf('"'))) ?? [];
  if (ownFields === undefined) return null;
  return {
    atMs: Number(seconds) * 1000 + Number(ms),
    text: line.slice(0, -ownFields.length),
    user,
    receivedBytes: Number(received),
    sentBytes: Number(sent),
    ...(cacheResult === 'hit' || cacheResult === 'miss' ? { cacheResult } : {}),
  };
}

/** Parses a line of nginx's error log. Returns null unless it is about a request. */
export function parseErrorLine(line: string): ErrorEntry | null {
  const [start, year, month, day, time, level = ''] = ERROR_START.exec(line) ?? [];
  const requestAt = line.lastIndexOf(ERROR_REQUEST);
  if (start === undefined || requestAt === -1) return null;
  const [, target = '', header] = ERROR_END.exec(line.slice(requestAt + ERROR_REQUEST.length)) ?? [];
  const atMs = parseLocalTime(`${year}-${month}-${day}T${time}`);
  if (header === undefined || atMs === null) return null;
  // If the request line has a whole URL, nginx ignores the Host header.
  const authority = target.startsWith('/') ? header : (/^\w+:\/\/([^/?]*)/.exec(target)?.[1] ?? '');
  const host = authority.toLowerCase().replace(/\.?(:\d*)?$/, '');
  return { atMs, host, text: `${level} ${line.slice(start.length)}` };
}

/** Parses a line of a PHP-FPM master, and unwraps what one of its workers has logged. */
export function parsePhpLine(line: string): LogEntry | null {
  const [, day, monthName = '', year, time, message = ''] = PHP_LINE.exec(line) ?? [];
  const month = String(MONTHS.indexOf(monthName) + 1).padStart(2, '0');
  const atMs = parseLocalTime(`${year}-${month}-${day}T${time}`);
  return atMs === null ? null : { atMs, text: PHP_WORKER_OUTPUT.exec(message)?.[1] ?? message };
}

/** Parses a line of the error log of a site's Apache. */
export function parseApacheLine(line: string): LogEntry | null {
  const [, day, time, text = ''] = /^\[([\d-]{10}) ([\d:]{8})\] (.*)$/s.exec(line) ?? [];
  const atMs = parseLocalTime(`${day}T${time}`);
  return atMs === null ? null : { atMs, text };
}

/** All these programs log in the node's time zone. */
function parseLocalTime(text: string): number | null {
  const atMs = /^\d{4}-\d\d-\d\dT/.test(text) ? Date.parse(text) : Number.NaN;
  return atMs >= 0 ? atMs : null;
}
