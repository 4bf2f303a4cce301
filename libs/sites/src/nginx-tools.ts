import { WEB_TOOLS, type WebTool, type WebToolsSection } from '#libs/contracts';
import type { VisitorVariables } from './nginx-visitor.js';
import { PAGES } from './pages.js';
import type { WebPlaces } from './site.js';
import { domainWord, word } from './word.js';

/** Where the sandbox of a tool has the scripts and settings that the agent writes. */
export const TOOL_FILES = '/run/tool';
export const TOOL_UPLOAD_MEGABYTES = 64;
/** Limits the disk space and the PHP workers that one client can occupy. */
const REQUESTS_PER_CLIENT = 48;

export const toolsDirectoryOf = ({ run }: Pick<WebPlaces, 'run'>): string => `${run}/tools`;
export const toolSocketOf = (places: Pick<WebPlaces, 'run'>, tool: WebTool): string =>
  `${toolsDirectoryOf(places)}/${tool}/home/php.sock`;

export interface FrontTool {
  readonly name: WebTool;
  readonly domains: readonly string[];
  /** The name of a file in the directory of certificates. */
  readonly certificate: string;
}

export const listFrontTools = (section: WebToolsSection, hasCertificate: (name: string) => boolean): FrontTool[] =>
  WEB_TOOLS.flatMap((name) => {
    const domains = section[name]?.domains;
    return domains === undefined ? [] : { name, domains, certificate: hasCertificate(name) ? name : 'unknown' };
  });

/** Adminer has a path for each site, so that a browser can have the databases of several sites open. */
const SCRIPT_PATHS: Readonly<Record<WebTool, string>> = { adminer: String.raw`~ ^/([\w-]+/)?\z`, webmail: '= /' };
const ROUNDCUBE_FILES = String.raw`
  location ~ ^/(skins|plugins|program/js|program/resources)/.+\.(css|js|html|gif|ico|jpg|png|svg|tiff?|webp|woff2?|pdf)\z {
    root /var/lib/roundcube;
    include /etc/nginx/mime.types;
    gzip on;
    gzip_types text/css text/javascript application/javascript;
    expires 1d;
  }`;

/** Renders a server block for each tool. `firstRules` has the listeners, and the answer to ACME challenges. */
export function renderToolServers(
  tools: readonly FrontTool[],
  places: WebPlaces,
  visitor: VisitorVariables,
  firstRules: readonly string[],
): string[] {
  if (tools.length === 0) return [];
  const servers = tools.map(
    ({ name, domains }) => String.raw`server {
${firstRules.join('\n')}
  server_name ${domains.map(domainWord).join(' ')};
  ssl_certificate ${word(places.run)}/tls/$directorate_certificate.pem;
  ssl_certificate_key ${word(places.run)}/tls/$directorate_certificate.pem;
  # The owner of a site whose wildcard matches this name could read these requests in the site's logs.
  access_log off;
  error_log ${word(places.state)}/log/error.log alert;
  default_type text/html;
  add_header X-Content-Type-Options nosniff always;
  if (${visitor.scheme} = http) {
    return 301 https://$host$request_uri;
  }
  # Cookies ignore ports, so this browser has logged in to the panel under the name of the tool.
  if ($http_cookie ~ "__Host-directorate=") {
    return 403 '${PAGES.sharedWithPanel}';
  }
  if ($directorate_foreign_request) {
    return 403;
  }
  error_page 502 = @directorate_unavailable;
  location @directorate_unavailable {
    return 503 '${PAGES.unavailable}';
  }
  location / {
    return 404;
  }${name === 'webmail' ? ROUNDCUBE_FILES : ''}
  location ${SCRIPT_PATHS[name]} {
    client_max_body_size ${TOOL_UPLOAD_MEGABYTES}m;
    limit_conn directorate_tool_clients ${REQUESTS_PER_CLIENT};
    fastcgi_read_timeout 300s;
    fastcgi_buffers 16 16k;
    fastcgi_buffer_size 32k;
    ${renderParameters(visitor)}
    fastcgi_pass unix:${word(toolSocketOf(places, name))};
  }
}`,
  );
  return `server_names_hash_bucket_size 512;
# nginx refuses a reload that changes the key of a zone, and the visitor's variable depends on the trusted proxies.
map ${visitor.address} $directorate_tool_client {
  default ${visitor.address};
}
limit_conn_zone $directorate_tool_client zone=directorate_tool_clients:1m;
# Other pages may only link to a tool. SameSite cookies would not stop a site below the same parent domain.
map "$http_sec_fetch_site $request_method $http_sec_fetch_dest" $directorate_foreign_request {
  default 0;
  "~^(same|cross)-site (?!GET document)" 1;
}
${servers.join('\n')}`.split('\n');
}

const renderParameters = (visitor: VisitorVariables): string =>
  Object.entries({
    SCRIPT_FILENAME: `${TOOL_FILES}/index.php`,
    SCRIPT_NAME: '/index.php',
    DOCUMENT_URI: '$uri',
    REQUEST_URI: '$request_uri',
    REQUEST_METHOD: '$request_method',
    QUERY_STRING: '$query_string',
    CONTENT_TYPE: '$content_type',
    CONTENT_LENGTH: '$content_length',
    SERVER_PROTOCOL: '$server_protocol',
    SERVER_NAME: '$host',
    SERVER_PORT: '443',
    HTTPS: 'on',
    REMOTE_ADDR: visitor.address,
    HTTP_PROXY: '""',
    HTTP_X_FORWARDED_PREFIX: '""',
  })
    .map(([name, value]) => `fastcgi_param ${name} ${value};`)
    .join('\n    ');
