import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { hostname, networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { unusableBecause } from '#libs/domain';
import { createCa, isDue, issueServerCertificate, managerServerName, renewCa } from '#libs/pki';
import { ulid } from 'ulid';
import { writeWhole } from '../../platform/common/whole-file.js';

/**
 * The lifetime of the CA certificate. The CA is renewed when a third of this time is left. That remainder is still
 * longer than the lifetime of any certificate that the CA signs.
 */
const CA_YEARS = 10;
/** macOS and iOS reject a lifetime of more than 825 days, which includes the day by which it is backdated. */
const SERVER_DAYS = 820;
/** A director can have thousands of virtual IPs, and each handshake carries the whole certificate. */
const ADDRESSES_MAX = 32;

/** The cluster's id and CA, as stored in `<stateDir>/pki`. */
export interface ClusterPki {
  readonly clusterId: string;
  readonly caPem: string;
  readonly caKeyPem: string;
}

/**
 * Creates the cluster ID, the CA and the server certificates if they are missing, and renews certificates that have
 * less than a third of their lifetime left. Key files have mode 0600. A renewal keeps the existing key, so it only has
 * to replace the certificate file, which can be done atomically.
 */
export async function ensureClusterPki(stateDir: string, now: Date): Promise<ClusterPki> {
  const directory = join(stateDir, 'pki');
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const clusterId = await kept(join(directory, 'cluster-id'), 0o644, () => ulid(now.getTime()));
  const pki = { clusterId, ...(await ensureCa(directory, clusterId, now)) };
  for (const name of ['manager', 'redis']) await ensureServerCertificate(directory, name, pki, now);
  return pki;
}

async function ensureCa(directory: string, clusterId: string, now: Date): Promise<Omit<ClusterPki, 'clusterId'>> {
  const [caPem, caKeyPem] = [await read(join(directory, 'ca.pem')), await read(join(directory, 'ca.key'))];
  const creation = { clusterId, now, years: CA_YEARS };
  if (caPem === null || caKeyPem === null) {
    const made = await createCa(creation);
    await writeWhole(join(directory, 'ca.key'), made.caKeyPem, 0o600);
    await writeWhole(join(directory, 'ca.pem'), made.caPem, 0o644);
    return made;
  }
  if (!isDue(caPem, now)) return { caPem, caKeyPem };
  // Clients may have copies of the old CA certificate. Keep it, so that an alarm can warn before it expires.
  await writeWhole(join(directory, 'ca-former.pem'), caPem, 0o644);
  const renewed = await renewCa({ ...creation, caKeyPem });
  await writeWhole(join(directory, 'ca.pem'), renewed, 0o644);
  return { caPem: renewed, caKeyPem };
}

async function ensureServerCertificate(directory: string, name: string, pki: ClusterPki, now: Date): Promise<void> {
  const present = await read(join(directory, `${name}.pem`));
  const key = await read(join(directory, `${name}.key`));
  const isWhole = present !== null && key !== null && isPair(present, key) && present.includes(pki.caPem);
  if (isWhole && !isDue(present, now)) return;
  const { keyPem, certificatePem } = await issueServerCertificate({
    ...pki,
    dnsNames: [managerServerName(pki.clusterId), hostname(), 'localhost'],
    ipAddresses: ['127.0.0.1', '::1', ...listHostAddresses()],
    keyPem: key ?? undefined,
    now,
    days: SERVER_DAYS,
  });
  if (key === null) await writeWhole(join(directory, `${name}.key`), keyPem, 0o600);
  // Append the CA certificate, so that a joining host can compare its fingerprint with the one in its join request.
  await writeWhole(join(directory, `${name}.pem`), certificatePem + pki.caPem, 0o644);
}

/**
 * Lets programs such as curl verify the manager at its address. A new address does not cause a new certificate, because
 * a browser that has made an exception for the old one would lose its connection to the panel.
 */
const listHostAddresses = (): string[] =>
  Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses.map(({ address }) => address))
    .filter((address) => unusableBecause(address) === null)
    .slice(0, ADDRESSES_MAX);

/**
 * Whether a key belongs to a certificate. They are written as two files, so a power failure between the writes can
 * leave a key and a certificate that do not match.
 */
const isPair = (certificatePem: string, keyPem: string): boolean =>
  new X509Certificate(certificatePem).checkPrivateKey(createPrivateKey(keyPem));

async function kept(path: string, mode: number, make: () => string): Promise<string> {
  const present = await read(path);
  if (present !== null) return present.trim();
  const made = make();
  await writeWhole(path, `${made}\n`, mode);
  return made;
}

async function read(path: string): Promise<string | null> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  }
}
