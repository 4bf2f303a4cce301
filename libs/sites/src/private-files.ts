/** What log rotation, editors and people append to the name of a copy. */
const COPY = String.raw`(?:[._-]\d[\d_-]*)?(?:\.(?:bak|backup|old|orig|save|txt|gz|bz2|xz|zip))?~?\z`;

const NAMES = [
  // Logs of PHP, of the web server and of frameworks. Other files that end in .log may be downloads.
  String.raw`/(?:(?:php[_-]?)?errors?[._-]?log|(?:debug|access)[._]log|laravel[\w-]*\.log)`,
  String.raw`/(?:storage/logs|var/logs?|wc-logs)/[^/]*\.log`,
  // Scripts that other hosts run by their extension. A .py or .sh file is a download there, too.
  String.raw`\.(?:f?cgi|pl|plx|ppl|perl|psgi|wsgi|as[ap]|as[achmp]x|jspx?|cf[cm]|pht|php\d\d)`,
  String.raw`/passenger_wsgi\.py`,
  String.raw`\.sqlite3?(?:-(?:wal|shm|journal))?`,
  // Settings, and copies of scripts that PHP does not run.
  String.raw`/(?:php\.ini|wp-config(?=[.~_-]))`,
  String.raw`\.php(?:[_-]?(?:bak|backup|copy|old|orig|save)|[_-]\d+|_|\x23)`,
];

/** Matches the paths of files that hold secrets or source code on most sites. It is valid for PCRE and Perl. */
export const PRIVATE_FILE = String.raw`(?i:(?:${NAMES.join('|')})${COPY}|/cgi-bin/.*+(?<!\.php))`;
