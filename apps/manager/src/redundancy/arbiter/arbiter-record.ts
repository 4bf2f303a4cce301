import type { ArbiterSection } from '#libs/contracts';
import type { CaFiles } from '#libs/pki';
import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

/** With what a machine shows that it may speak to the arbiter. */
export interface Papers {
  readonly certificatePem: string;
  readonly keyPem: string;
  readonly addresses: readonly string[];
}

/** The cluster's arbiter, from its first writer role to its last. All keys are sealed. */
export interface ArbiterRecord extends Omit<ArbiterSection, 'tls'> {
  readonly authority: CaFiles;
  /** By machine: of voters and candidates. */
  readonly papers: Readonly<Record<string, Papers>>;
}

export async function readArbiter(tx: EntityManager): Promise<ArbiterRecord | null> {
  const [row] = await preparedRows<{ record: ArbiterRecord }>(tx, 'SELECT record FROM arbiter');
  return row?.record ?? null;
}

export async function writeArbiter(tx: EntityManager, record: ArbiterRecord | null): Promise<void> {
  await tx.query('DELETE FROM arbiter');
  if (record !== null) await tx.query('INSERT INTO arbiter (record) VALUES ($1)', [JSON.stringify(record)]);
}
