import { readFileSync } from 'node:fs';
import { waitUnless } from '../../../lab/src/checks/expect.js';
import { SITE, VIRTUAL_IP, VISITOR_ADDRESSES } from '../cluster/layout.js';
import { SITE_ROOT_FILE } from '../cluster/site.js';
import { fetchOnce } from './http.js';

/** As long as a browser waits. */
const PAGE_TIMEOUT_MS = 120_000;
/**
 * The director keeps a visitor on one server, so a single address would never show a fault of the other. An address is
 * used for this long, and not again until the director has forgotten it.
 */
const VISIT_MS = 4000;

/** The keys that the site has stored. */
interface Stored {
  readonly file: readonly string[];
  readonly row: readonly string[];
  readonly cronRuns: readonly string[];
}

let siteAddress = VIRTUAL_IP;

/** Changes the address at which visitors find the site, as its DNS record would. */
export function pointDomainAt(address: string): void {
  siteAddress = address;
}

const currentVisitor = (): string | undefined =>
  VISITOR_ADDRESSES[Math.floor(Date.now() / VISIT_MS) % VISITOR_ADDRESSES.length];

/** Requests a path of the site by HTTPS, and verifies the certificate. */
export function visit(path: string, localAddress = currentVisitor()): Promise<string> {
  const [ca, headers] = [readFileSync(SITE_ROOT_FILE, 'utf8'), { host: SITE.domain }];
  return fetchOnce({ host: siteAddress, localAddress, servername: SITE.domain, ca, path, headers }, PAGE_TIMEOUT_MS);
}

export async function expectPage(path: string, wanted: string): Promise<void> {
  const text = await visit(path);
  waitUnless(text === wanted, `a wrong page: ${text.slice(0, 200)}`);
}

export const readStored = async (): Promise<Stored> => JSON.parse(await visit('/stored.php')) as Stored;
