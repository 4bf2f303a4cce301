import { domainToASCII } from 'node:url';
import { REDIRECT_TARGET_LENGTH, RULE_DEPTH_MAX, RULE_PATH_BYTES } from '#libs/contracts';

/** A value in the form that nodes get, or the reason why the text cannot be used. */
export type RuleInput = { readonly value: string } | { readonly refusal: string };

/** No rule applies below these paths, because certificates and health checks depend on them. */
export const EXEMPT_PATH = /^\/\.well-known\/(?:acme-challenge|directorate)(?:\/|$)/i;

/** Stands for the site itself while a path is parsed as a URL. */
export const OWN_ORIGIN = 'http://own.invalid';

export const depthOf = (path: string): number => path.split('/').length - 1;

/** nginx compares the keys of a map without regard to the case of ASCII letters. */
export const foldCase = (path: string): string => path.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Decodes a path as nginx does, and drops a slash at its end. Returns null if the bytes are not UTF-8. */
export function decodePath(path: string): string | null {
  try {
    return decodeURIComponent(path.replaceAll(/%(?![\da-f]{2})/gi, '%25')).replaceAll(/\/+(?=\/|$)/g, '');
  } catch {
    return null;
  }
}

/** Parses the path of a redirect or a protected directory. `/über uns/` and `/%C3%BCber%20uns` are the same path. */
export function readRulePath(text: string, isPrefix: boolean): RuleInput {
  const typed = text.trim();
  if (/^https?:\/\//i.test(typed)) return { refusal: 'must be a path without scheme and host, such as /blog' };
  if (!typed.startsWith('/')) return { refusal: 'must start with /' };
  if (/[?#]/.test(typed)) return { refusal: 'must not contain ? or #, because only the path of a request is compared' };
  if (typed.includes('*')) return { refusal: 'must not contain *; name the directory instead, such as /blog' };
  const value = decodePath(typed);
  if (value === null || /\p{Cs}/u.test(value)) return { refusal: 'is not encoded in UTF-8' };
  if (/\p{Cc}/u.test(value)) return { refusal: 'must not contain control characters' };
  if (/\/\.\.?(?:\/|$)/.test(value)) return { refusal: 'must not contain . or .. as a directory' };
  if (EXEMPT_PATH.test(value)) return { refusal: 'is needed for certificates and health checks' };
  if (Buffer.byteLength(value) > RULE_PATH_BYTES)
    return { refusal: `must not be longer than ${RULE_PATH_BYTES} bytes` };
  if (isPrefix && depthOf(value) > RULE_DEPTH_MAX)
    return { refusal: `must not be more than ${RULE_DEPTH_MAX} directories deep` };
  return { value };
}

/** Parses the target of a redirect, and percent-encodes each character that has a meaning in a configuration file. */
export function readRedirectTarget(text: string): RuleInput {
  const typed = text.trim();
  const isPath = /^\/(?![/\\])/.test(typed);
  if (!isPath && !/^https?:\/\/[^/\\]/i.test(typed))
    return { refusal: 'must be a path such as /news, or a URL that starts with https:// or http://' };
  const url = /\p{Cc}/u.test(typed) ? null : URL.parse(typed, OWN_ORIGIN);
  if (url === null || !/^(?:[\w.-]+|\[[\da-f:]+\])$/.test(url.hostname)) return { refusal: 'is not a valid URL' };
  if (url.username !== '' || url.password !== '') return { refusal: 'must not contain a user name or password' };
  const rest = `${url.pathname}${url.search}${url.hash}`.replaceAll(
    /[^\w!#%&()*+,./:;=?@[\]~-]/g,
    (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const value = isPath ? rest : `${url.origin}${rest}`;
  if (value.length <= REDIRECT_TARGET_LENGTH) return { value };
  return { refusal: `must not be longer than ${REDIRECT_TARGET_LENGTH} characters when it is percent-encoded` };
}

/** Converts a host name or a pasted URL to DNS form. Unlike `readDomain`, it keeps `www.`. */
export const toHostName = (text: string): string =>
  domainToASCII(
    text
      .trim()
      .replace(/^https?:\/\//i, '')
      .replace(/\.?\/?$/, ''),
  ) || text;
