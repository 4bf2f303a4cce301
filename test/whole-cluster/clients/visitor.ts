import { readFileSync } from 'node:fs';
import { waitUnless } from '../../../lab/src/checks/expect.js';
import { SITE, VIRTUAL_IP, VISITOR_ADDRESSES } from '../cluster/layout.js';
import { CACHED_TEXT, SITE_ROOT_FILE, STYLE_TEXT } from '../cluster/site.js';
import { fetchResponse, type Response } from './http.js';

/** As long as a browser waits. */
const PAGE_TIMEOUT_MS = 120_000;
/**
 * The director keeps a visitor on one server, so a single address would never show a fault of the other. An address is
 * used for this long, and not again until the director has forgotten it.
 */
const VISIT_MS = 4000;
/** A visitor with such a cookie bypasses the page cache, which would hide an outage of the store. */
export const LOGIN_COOKIE = 'session=logged-in';

/** The keys that the site has stored. */
interface Stored {
  readonly file: readonly string[];
  readonly row: readonly string[];
  readonly cronRuns: readonly string[];
}

let siteAddress = VIRTUAL_IP;
let visitMs = VISIT_MS;

export function setVisitLength(ms = VISIT_MS): void {
  visitMs = ms;
}

/** Changes the address at which visitors find the site, as its DNS record would. */
export function pointDomainAt(address: string): void {
  siteAddress = address;
}

const currentVisitor = (): string | undefined =>
  VISITOR_ADDRESSES[Math.floor(Date.now() / visitMs) % VISITOR_ADDRESSES.length];

/** Requests a path of the site by HTTPS, and verifies the certificate. */
function request(path: string, localAddress: string | undefined, cookie?: string): Promise<Response> {
  const tls = { servername: SITE.domain, ca: readFileSync(SITE_ROOT_FILE, 'utf8') };
  const headers = { host: SITE.domain, ...(cookie === undefined ? {} : { cookie }) };
  return fetchResponse({ host: siteAddress, localAddress, ...tls, path, headers }, PAGE_TIMEOUT_MS);
}

/** Requests a path as a visitor who is logged in, and so needs the store for every response. */
export async function visit(path: string, localAddress = currentVisitor()): Promise<string> {
  const { headers, text } = await request(path, localAddress, LOGIN_COOKIE);
  waitUnless(headers['x-page-cache'] === undefined, `${path} did not bypass the page cache.`);
  return text;
}

export const visitAnonymously = (path: string, visitor: string): Promise<Response> => request(path, visitor);

/** Loads a page that may be cached and then its style sheet, as one anonymous visitor. */
export async function expectCachedPage(): Promise<void> {
  const visitor = currentVisitor();
  for (const [path, wanted] of Object.entries({ '/news.php': CACHED_TEXT, '/style.css': STYLE_TEXT })) {
    const { text } = await request(path, visitor);
    waitUnless(text === wanted, `a wrong ${path}: ${text.slice(0, 200)}`);
  }
}

export async function expectPage(path: string, wanted: string): Promise<void> {
  const text = await visit(path);
  waitUnless(text === wanted, `a wrong page: ${text.slice(0, 200)}`);
}

export const readStored = async (): Promise<Stored> => JSON.parse(await visit('/stored.php')) as Stored;
