import type { ArbiterSection } from '#libs/contracts';
import type { CaFiles } from '#libs/pki';
import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

/** The certificate and key with which a node authenticates to the arbiter. */
export interface ArbiterCredentials {
  readonly certificatePem: string;
  readonly keyPem: string;
  readonly addresses: readonly string[];
}

/** The cluster's arbiter, which exists as long as there is a writer role. All private keys are encrypted. */
export interface ArbiterRecord extends Omit<ArbiterSection, 'tls'> {
  readonly authority: CaFiles;
  /** The credentials of voters and candidates, by node id. */
  readonly papers: Readonly<Record<string, ArbiterCredentials>>;
  /** The node of each certificate that has been issued, by serial number. A renewal leaves the former one valid. */
  readonly issued?: Readonly<Record<string, string>>;
  /** The serial numbers in `revocations`. */
  readonly revoked?: readonly string[];
}

export async function readArbiter(tx: EntityManager): Promise<ArbiterRecord | null> {
  const [row] = await preparedRows<{ record: ArbiterRecord }>(tx, 'SELECT record FROM arbiter');
  return row?.record ?? null;
}

export async function writeArbiter(tx: EntityManager, record: ArbiterRecord | null): Promise<void> {
  await tx.query('DELETE FROM arbiter');
  if (record !== null) await tx.query('INSERT INTO arbiter (record) VALUES ($1)', [JSON.stringify(record)]);
}
