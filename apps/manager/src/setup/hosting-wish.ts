import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { canonicalAddress, parseByteSize, unusableBecause } from '#libs/domain';
import { DomainError } from '#libs/errors';

const LETS_ENCRYPT = { name: 'letsencrypt', directoryUrl: 'https://acme-v02.api.letsencrypt.org/directory' };

export interface HostingWish {
  /** A free address, or one of this host. Null leaves the choice among the host's addresses to the setup. */
  readonly address: string | null;
  /** The address that visitors use, if a router translates it (1:1 NAT). */
  readonly publicAddress: string | null;
  /** Null leaves the size of the store to the setup. */
  readonly storeBytes: number | null;
  readonly authority: { readonly name: string; readonly directoryUrl: string; readonly trustedRoots?: string } | null;
}

export const HOSTING_OPTIONS = {
  hosting: { type: 'string' },
  'public-address': { type: 'string' },
  'store-size': { type: 'string' },
  acme: { type: 'string' },
  'acme-roots': { type: 'string' },
} as const;

type Flags = { readonly [Name in keyof typeof HOSTING_OPTIONS]?: string | undefined };
type ReadFile = (path: string) => Promise<string>;

const refuse = (message: string): DomainError => new DomainError('invalid-input', message);

/** Gives a bare `--hosting` an empty value, because `parseArgs` has no flags whose value is optional. */
export const completeHostingFlag = (args: readonly string[]): string[] =>
  args.map((word, index) => (word === '--hosting' && (args[index + 1] ?? '-').startsWith('-') ? '--hosting=' : word));

export async function readHostingWish(flags: Flags, readFile: ReadFile): Promise<HostingWish | null> {
  const { hosting, 'public-address': publicAddress, 'store-size': size } = flags;
  if (hosting === undefined) {
    const stray = Object.keys(HOSTING_OPTIONS).find((name) => name in flags);
    if (stray !== undefined) throw refuse(`--${stray} needs --hosting.`);
    return null;
  }
  const storeBytes = size === undefined ? null : parseByteSize(size);
  if (size !== undefined && storeBytes === null) throw refuse(`--store-size needs a size such as 50G, not ${size}.`);
  return {
    address: hosting === '' ? null : parseAddress('--hosting', hosting),
    publicAddress: publicAddress === undefined ? null : parseAddress('--public-address', publicAddress),
    storeBytes,
    authority: await readAuthority(flags, readFile),
  };
}

function parseAddress(flag: string, text: string): string {
  if (isIP(text) === 0) throw refuse(`${flag} needs an IP address, not ${text}.`);
  const reason = unusableBecause(text);
  if (reason !== null) throw refuse(`${flag}: ${text} ${reason}.`);
  return canonicalAddress(text);
}

async function readAuthority(
  { acme, 'acme-roots': file }: Flags,
  readFile: ReadFile,
): Promise<HostingWish['authority']> {
  if (acme === undefined) {
    if (file !== undefined) throw refuse('--acme-roots needs --acme.');
    return null;
  }
  const authority = acme === LETS_ENCRYPT.name ? LETS_ENCRYPT : { name: 'main', directoryUrl: acme };
  if (!URL.canParse(authority.directoryUrl) || !authority.directoryUrl.startsWith('https://'))
    throw refuse(`--acme needs "letsencrypt" or the https URL of an ACME directory, not ${acme}.`);
  if (file === undefined) return authority;
  const trustedRoots = await readFile(file);
  if (!isCertificate(trustedRoots)) throw refuse(`--acme-roots: ${file} has no certificate in PEM format.`);
  return { ...authority, trustedRoots };
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0;
  } catch {
    return false;
  }
}
