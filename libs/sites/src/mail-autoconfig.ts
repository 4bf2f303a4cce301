import { renderAutoconfig } from '#libs/mail';
import type { WebSite } from './site.js';
import { domainWord } from './word.js';

const PATH = '/.well-known/autoconfig/mail/config-v1.1.xml';

/** Renders the answer with which mail clients configure themselves, for the domains whose mail the cluster receives. */
export function renderMailAutoconfig(sites: readonly WebSite[]): { maps: readonly string[]; rule: readonly string[] } {
  const hostName = sites.find(({ mail }) => mail !== undefined)?.mail?.hostName;
  if (hostName === undefined) return { maps: [], rule: [] };
  const domains = new Set(sites.flatMap(({ mail }) => mail?.domains ?? []));
  return {
    maps: [
      'map $host$uri $directorate_autoconfig {',
      '  default 0;',
      ...[...domains].map((domain) => `  ${domainWord(domain)}${PATH} 1;`),
      '}',
    ],
    rule: ['  if ($directorate_autoconfig) {', `    return 200 '${renderAutoconfig(domainWord(hostName))}';`, '  }'],
  };
}
