import { posix } from 'node:path';
import {
  ADDRESSES_PREFIX,
  type CheckedRequest,
  type CheckQuestion,
  HOST_NAMES_VARIABLE,
  isSameForCachedPage,
} from '#libs/sites';
import type { Lookup } from './host-lookups.js';
import type { SiteFiles } from './site-files.js';

/** A question of nginx, with the head of the HTTP request that has carried it. That head has the visitor's headers. */
export interface Asked {
  readonly question: CheckQuestion;
  readonly head: string;
  /** Returns the result of a DNS lookup, or throws to interrupt the check until that result is known. */
  readonly recall: (lookup: Lookup) => string;
}

/** Whether a value can differ between the visitors of a URL. */
export const isPersonal = (name: string): boolean =>
  name === 'REMOTE_ADDR' || name === HOST_NAMES_VARIABLE || /^HTTP:(?!host$)/.test(name);

/** Whether a value can differ between visitors who get the same page from the page cache. */
export const variesInCache = (name: string): boolean =>
  isPersonal(name) && !(name.startsWith('HTTP:') && isSameForCachedPage(name.slice(5)));

/** The value of a personal variable for a visitor whom no rule names. */
export const readAsStranger = (name: string): string =>
  ({ REMOTE_ADDR: '192.0.2.1', 'HTTP:user-agent': 'Mozilla/5.0', 'HTTP:accept': '*/*' })[name] ?? '';

function readHeader({ question, head }: Asked, name: string): string {
  if (name === 'host') return question.host;
  // These describe the question to the checker.
  if (name === 'content-length' || name === 'connection') return '';
  const values = head.split('\r\n').flatMap((line) => {
    const isMatch = line[name.length] === ':' && line.slice(0, name.length).toLowerCase() === name;
    return isMatch ? line.slice(name.length + 1).trim() : [];
  });
  // Rules that redirect to HTTPS test this header, which the site's Apache would get, too.
  return values.length === 0 && name === 'x-forwarded-proto' ? question.scheme : values.join(', ');
}

const VARIABLES: Readonly<Record<string, (question: CheckQuestion) => string>> = {
  HTTPS: ({ scheme }) => (scheme === 'https' ? 'on' : 'off'),
  QUERY_STRING: ({ target }) => /\?(.*)/s.exec(target)?.[1] ?? '',
  REDIRECT_STATUS: ({ formerAnswer }) => (formerAnswer === '' ? '' : '200'),
  REMOTE_ADDR: ({ address }) => address,
  REQUEST_METHOD: ({ method }) => method,
  REQUEST_SCHEME: ({ scheme }) => scheme,
  SERVER_ADDR: ({ serverAddress }) => serverAddress,
  SERVER_NAME: ({ host }) => host.replace(/:\d+$/, '').toLowerCase(),
  SERVER_PORT: ({ serverPort }) => serverPort,
  SERVER_PROTOCOL: ({ protocol }) => protocol,
  THE_REQUEST: ({ method, target, protocol }) => `${method} ${target} ${protocol}`,
};

export function readKind(stats: ReturnType<SiteFiles['stat']>): CheckedRequest['kind'] {
  if (typeof stats !== 'object') return 'missing';
  return stats.isDirectory() ? 'directory' : 'file';
}

/** Implements `CheckedRequest.read`. */
export function readVariable(name: string, asked: Asked, files: SiteFiles, root: string): string {
  if (name === 'DOCUMENT_ROOT') return root;
  if (name.startsWith('HTTP:')) return readHeader(asked, name.slice(5));
  if (name === HOST_NAMES_VARIABLE) return asked.recall({ kind: 'names', subject: asked.question.address });
  if (name.startsWith(ADDRESSES_PREFIX))
    return asked.recall({ kind: 'addresses', subject: name.slice(ADDRESSES_PREFIX.length) });
  if (!name.startsWith('KIND:')) return VARIABLES[name]?.(asked.question) ?? '';
  const path = posix.normalize(name.slice(5));
  return readKind(path.startsWith(`${files.home}/`) ? files.stat(path) : undefined);
}
