import { renderApacheAreas, renderApachePages } from './apache-requests.js';
import { SCRIPT_HANDLER } from './htaccess/handlers.js';
import { PUBLIC_VARIABLE } from './htaccess/rules.js';
import { apacheNameOf, poolsDirectoryOf } from './php-fpm.js';
import { PRIVATE_FILE } from './private-files.js';
import type { SiteApache, WebPlaces } from './site.js';
import { word } from './word.js';

/** Both are privileged, so that no site can listen in the place of another site's Apache. */
export const APACHE_PORTS = { http: 591, https: 592 } as const;
/** The headers in which nginx proves that a request is its own, and names the visitor and a file that may be sent. */
export const APACHE_HEADERS = {
  key: 'X-Directorate-Key',
  client: 'X-Directorate-Client',
  readable: 'X-Directorate-Readable',
} as const;
/** Where nginx checks the file that Apache names in `X-Directorate-File`, and repeats the request. */
export const CHECK_FILE_LOCATION = '@directorate_apache_file';
/** Matches the names of PHP files, and of the copies that editors leave of them. */
export const PHP_SOURCE = String.raw`\.(ph(p[0-9s]?|tml|ar)|inc)([~.][^/]*)?\z`;

/** No module that starts programs is listed, because they would inherit the right to use privileged ports. */
const MODULES = `mpm_event access_compat alias auth_basic auth_digest authn_core authn_file authz_core authz_groupfile
  authz_host authz_user autoindex deflate dir env expires filter headers mime negotiation proxy proxy_fcgi remoteip
  rewrite setenvif ssl`.split(/\s+/);

/** Each site's Apache has a loopback address of its own. The uids of sites are below 65,536. */
export const apacheAddressOf = (uid: number): string => `127.91.${uid >> 8}.${uid & 255}`;

/** Nobody verifies this certificate. Apache needs one, because only a TLS connection turns `%{HTTPS}` on. */
export const apacheCertificateOf = ({ run }: WebPlaces): string => `${run}/apache.pem`;

/** Renders an expression that is true if a directory on the way from `home` to `root` is a symbolic link. */
const renderHasLinks = (home: string, root: string): string =>
  root
    .slice(home.length + 1)
    .split('/')
    .map((_name, index, names) => `-L '${home}/${names.slice(0, index + 1).join('/')}'`)
    .join(' || ');

/**
 * Apache runs as the owner of the files and cannot test their modes. So it sends only the file that nginx has named as
 * readable for `www-data`. An nginx that still has the configuration of release 0.4 names none.
 */
function renderModeCheck(): string {
  const readable = `req_novary('${APACHE_HEADERS.readable}')`;
  const isUnchecked = [
    `%{REQUEST_FILENAME} !~ /^proxy:/ && -n ${readable} && ${readable} != '-' . base64(%{REQUEST_FILENAME})`,
    `-z reqenv('${PUBLIC_VARIABLE}') && -z resp('X-Accel-Redirect')`,
    '(-f %{REQUEST_FILENAME} || -d %{REQUEST_FILENAME} && %{REQUEST_STATUS} == 200)',
  ].join(' && ');
  // nginx would add these headers of the first response to those of the second.
  const repeated = ['Accept-Ranges', 'Cache-Control', 'Content-Disposition', 'Expires', 'Set-Cookie'];
  const isRedirected = `"expr=-n resp('X-Directorate-File')"`;
  return `# The lines of this section come after those of all .htaccess files.
<If "true">
  Header set X-Directorate-File "expr=%{base64:%{REQUEST_FILENAME}}" "expr=${isUnchecked}"
  Header set X-Accel-Redirect ${CHECK_FILE_LOCATION} ${isRedirected}
${repeated.map((name) => `  Header unset ${name} ${isRedirected}`).join('\n')}
</If>`;
}

/** Renders the configuration of one site's Apache. The launcher starts it as the site's user, with the log open. */
export function renderApache(site: SiteApache, places: WebPlaces): string {
  const [user, address] = [word(site.user), apacheAddressOf(site.uid)];
  const home = `${word(places.www)}/${user}`;
  const root = site.documentRoot === undefined ? `${home}/html` : `${home}/html/${word(site.documentRoot)}`;
  const pids = `${word(poolsDirectoryOf(places))}/apache`;
  const phpHandler = `SetHandler "proxy:unix:${word(places.run)}/doors/${user}.sock|fcgi://localhost"`;
  // Every local user can connect, and could otherwise claim an address that an .htaccess admits.
  const onlyFromNginx = `RewriteEngine on
  RewriteCond %{HTTP:${APACHE_HEADERS.key}} !=${word(site.key)} [NV]
  RewriteRule ^ - [F]`;
  return String.raw`# Written by directorate-agent; what is changed here is overwritten.
${MODULES.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`).join('\n')}
ServerName localhost
ServerTokens Prod
TraceEnable off
DefaultRuntimeDir ${pids}
PidFile ${pids}/${apacheNameOf(user)}.pid
ErrorLog /proc/self/fd/2
ErrorLogFormat "[%{c}t] [%l] %E: [client\ %a] %M"
LogLevel error
Listen ${address}:${APACHE_PORTS.http} http
Listen ${address}:${APACHE_PORTS.https} https
# Sets SO_REUSEPORT, so that a new Apache can listen before the one that it replaces stops.
ListenCoresBucketsRatio 1024
StartServers 1
ServerLimit 1
ThreadLimit ${site.threads}
ThreadsPerChild ${site.threads}
MaxRequestWorkers ${site.threads}
MinSpareThreads 1
GracefulShutdownTimeout 330
Timeout 300
KeepAlive off
# A mapped file that another node truncates would crash Apache.
EnableMMAP off
AllowEncodedSlashes NoDecode
LimitRequestBody 0
LimitRequestLine 16384
LimitRequestFieldSize 16384
TypesConfig /etc/mime.types
AddType application/x-gzip .gz .tgz
AddType text/html .shtml
${renderApachePages(site, root)}
DocumentRoot ${root}
RemoteIPHeader ${APACHE_HEADERS.client}
RemoteIPInternalProxy 127.0.0.0/8
ProxyFCGISetEnvIf true !HTTP_X_DIRECTORATE_KEY
ProxyFCGISetEnvIf true !HTTP_X_DIRECTORATE_READABLE
# Apache passes links in the document root on to PHP, which would keep running the old release after a deployment.
ProxyFCGISetEnvIf "${renderHasLinks(home, root)}" PHP_VALUE "opcache.revalidate_path=1"
<Directory />
  AllowOverride None
  Require all denied
</Directory>
<Directory ${root}>
  # Directives of mod_php, such as php_value, would otherwise cause status 500.
  AllowOverride All Nonfatal=Unknown
  Options FollowSymLinks
  CGIPassAuth on
  Require all granted
</Directory>
<FilesMatch "\.php\z">
  ${site.hasPhp ? phpHandler : 'SetHandler none'}
  # PHP would answer for a missing script itself, in place of ErrorDocument and FallbackResource.
  <If "! -f %{REQUEST_FILENAME}">
    SetHandler none
  </If>
</FilesMatch>
# An .htaccess from another host may name a handler that does not exist here. Apache would then send the source code.
Header set X-Accel-Redirect /.directorate-closed "expr=%{REQUEST_FILENAME} =~ m#(?i)${PHP_SOURCE}# && %{REQUEST_FILENAME} !~ /^proxy:/"
Header set X-Accel-Redirect /.directorate-closed "expr=%{HANDLER} =~ m#(?i)${SCRIPT_HANDLER}# && -f %{REQUEST_FILENAME}"
# The name of the file counts, because rewrite rules and DirectoryIndex can lead to it from any URL.
Header set X-Accel-Redirect /.directorate-closed "expr=%{REQUEST_FILENAME} =~ m#(?s)^${root}.*?${PRIVATE_FILE}# && -z reqenv('${PUBLIC_VARIABLE}') && -f %{REQUEST_FILENAME}"
# nginx passes on a hidden path if it finds no such file. But it cannot read all files, and applies no rewrite rule.
<If "%{THE_REQUEST} =~ m#(?i)^[^?]*(/|%2f)(\.|%2e)# && %{REQUEST_FILENAME} =~ m#(?s)^${root}.*/\.(?!well-known(/|\z))# && -e %{REQUEST_FILENAME}">
  Require all denied
  # "Satisfy any" in an .htaccess would override the line above.
  SetHandler none
  Header always set X-Accel-Redirect /.directorate-none
</If>
${renderModeCheck()}
${renderApacheAreas(site)}
<VirtualHost ${address}:${APACHE_PORTS.http}>
  ServerName http://localhost:80
  ${onlyFromNginx}
</VirtualHost>
<VirtualHost ${address}:${APACHE_PORTS.https}>
  ServerName https://localhost:443
  SSLEngine on
  SSLCertificateFile ${word(apacheCertificateOf(places))}
  ${onlyFromNginx}
</VirtualHost>
`;
}
