import { APACHE_HEADERS, APACHE_PORTS, apacheAddressOf, CHECK_FILE_LOCATION } from './apache.js';
import { LOGIN_HEADERS } from './apache-requests.js';
import { ASK_CHECKER, SET_CHECKED_PATH } from './nginx-checker.js';
import { FORWARDED_VISITOR as visitor, HOP_HEADERS } from './nginx-hop.js';
import { HIDDEN_PATH, keyOf, LIMIT_REQUESTS } from './nginx-paths.js';
import { renderErrorPages } from './nginx-site-pages.js';
import { PAGES } from './pages.js';
import type { WebPlaces, WebSite } from './site.js';
import { word } from './word.js';

interface ApacheLines {
  readonly maps: readonly string[];
  /** Goes into the server block, after the answers that need no file lookup. */
  readonly rule: readonly string[];
  /** Goes into the location of hidden paths, after the test that no such file exists. */
  readonly missingRule: string;
}

/** Renders the nginx directives that proxy requests to a site's Apache. They are empty if no site uses Apache. */
export function renderApacheProxy(sites: readonly WebSite[], places: WebPlaces): ApacheLines {
  const proxied = sites.flatMap((site) => (site.apache === undefined ? [] : [{ name: keyOf(site), ...site.apache }]));
  if (proxied.length === 0) return { maps: [], rule: [], missingRule: '' };
  const mapByUser = (variable: string, valueOf: (site: (typeof proxied)[number]) => string): string[] => [
    `map $directorate_user ${variable} {`,
    '  volatile;',
    '  default "";',
    ...proxied.map((site) => `  ${site.name} ${valueOf(site)};`),
    '}',
  ];
  const maps = String.raw`# nginx itself answers for hidden paths, and after an X-Accel-Redirect.
map "$upstream_status:$uri" $directorate_apache_path {
  volatile;
  default 1;
  "~^[^:]" "";
  "~${HIDDEN_PATH}" "";
}
map $upstream_status $directorate_awaits_apache {
  volatile;
  default "";
  "" $directorate_apache_address;
}
# Many .htaccess files test this header before they redirect to HTTPS. A CDN in front of the cluster sets its own.
map $http_x_forwarded_proto $directorate_forwarded_proto {
  default $http_x_forwarded_proto;
  "" ${visitor.scheme};
}
map ${visitor.scheme} $directorate_apache_port {
  default ${APACHE_PORTS.http};
  https ${APACHE_PORTS.https};
}`;
  const passToApache = `${ASK_CHECKER}
    ${renderErrorPages(403, 502, 504)}
    proxy_pass ${visitor.scheme}://$directorate_apache_address:$directorate_apache_port$request_uri;
    proxy_http_version 1.1;
    proxy_set_header Host $http_host;
    proxy_set_header ${APACHE_HEADERS.key} $directorate_apache_key;
    proxy_set_header ${APACHE_HEADERS.client} ${visitor.address};
    proxy_set_header ${APACHE_HEADERS.readable} -$directorate_readable;
    proxy_set_header ${HOP_HEADERS.visit} "";
    proxy_set_header ${LOGIN_HEADERS.area} $directorate_area;
    proxy_set_header ${LOGIN_HEADERS.user} $directorate_login;
    proxy_set_header X-Forwarded-Proto $directorate_forwarded_proto;
    proxy_pass_header X-Accel-Buffering;
    proxy_request_buffering off;
    ${LIMIT_REQUESTS}
    proxy_read_timeout 300s;
    proxy_buffers 16 16k;
    proxy_buffer_size 64k;`;
  const rule = `  if ($directorate_apache) {
    ${SET_CHECKED_PATH}
    rewrite ^ /.directorate-apache last;
  }
  location = /.directorate-apache {
    internal;
    if (!-d ${word(places.www)}/$directorate_user) {
      return 503 '${PAGES.unavailable}';
    }
    ${passToApache}
  }
  # Apache has come to another file than the requested one. It sends that file when its mode has been checked, too.
  location ${CHECK_FILE_LOCATION} {
    set $directorate_apache_file $upstream_http_x_directorate_file;
    if ($directorate_apache_file = "") {
      return 403;
    }
    proxy_pass_request_body off;
    proxy_set_header Content-Length "";
    ${passToApache}
  }`;
  return {
    maps: [
      ...maps.split('\n'),
      ...mapByUser('$directorate_apache', () => '$directorate_apache_path'),
      ...mapByUser('$directorate_apache_address', ({ uid }) => apacheAddressOf(uid)),
      ...mapByUser('$directorate_apache_key', ({ key }) => word(key)),
    ],
    rule: rule.split('\n'),
    missingRule: `if ($directorate_awaits_apache) {
      rewrite ^ /.directorate-apache last;
    }`,
  };
}
