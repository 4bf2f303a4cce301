import { expect, vi } from 'vitest';
import { differences } from '../../../../apps/cli/src/apply/compare.js';
import type { Schemas } from '#libs/api-client';
import { newestDocuments } from '../../harness/documents.js';
import type { Json, SampleCluster } from './sample-cluster.js';

/** Counters and times that only ever grow, so that a node or a secondary name server notices each change. */
const EVER_GROWING: ReadonlySet<string> = new Set(['revision', 'serial', 'scheduledSince']);

const isIncomparable = (key: string, value: unknown): boolean =>
  // The first writer role starts the voters, with a new id and new certificates each time.
  key === 'arbiter' ||
  // The messages of a removed mailbox are kept, so their directory stays reserved.
  key === 'hasMailboxes' ||
  EVER_GROWING.has(key) ||
  (value as Json | null)?.['type'] === 'SOA';

/** Reads the newest document of each node, by the node's id. */
export async function readNodeDocuments({ cluster }: SampleCluster): Promise<Json> {
  const documents = Object.fromEntries(await newestDocuments(cluster.manager));
  return JSON.parse(
    JSON.stringify(documents, (key, value: unknown) => (isIncomparable(key, value) ? undefined : value)),
  ) as Json;
}

/** Waits for the later rounds of a change, such as the release of an address that no director uses any more. */
export async function expectNodeDocuments(what: string, sample: SampleCluster, wanted: Json): Promise<void> {
  const isSame = async (): Promise<boolean> => differences(wanted, await readNodeDocuments(sample)).length === 0;
  await vi.waitUntil(isSame, { timeout: 30_000, interval: 200 }).catch(() => undefined);
  expectSame(what, wanted, await readNodeDocuments(sample));
}

/** Waits until the nodes have confirmed everything, including the later rounds. */
export async function settle({ cluster }: Pick<SampleCluster, 'cluster'>): Promise<void> {
  const sql = `SELECT FROM command WHERE state IN ('pending', 'sent')
    UNION ALL SELECT FROM preparation_change WHERE phase <> 'departed'`;
  await vi.waitUntil(async () => (await cluster.manager.query(sql)).length === 0, { timeout: 60_000, interval: 50 });
}

export async function readNewestRevision({ cluster }: SampleCluster): Promise<number> {
  const { items } = (await cluster.admin.get('/revisions?limit=1')).body as { items: { number: number }[] };
  return items[0]!.number;
}

/** Undoes a revision, and returns what the answer says about that. */
export async function undoRevision({ cluster }: SampleCluster, number: number) {
  const answer = await cluster.admin.post(`/revisions/${number}/undo`, {});
  expect(answer.status, `undo: ${answer.text}`).toBe(202);
  const { hint = '', object } = answer.body as { hint?: string; object: Partial<Schemas['RestoredView']> };
  return { hint, effects: object.effects ?? [] };
}

/** Fails the test without ending it, and names the fields that differ. */
export function expectSame(what: string, before: unknown, after: unknown): void {
  const found = differences(before, after);
  expect.soft(found.length, `${what}: ${JSON.stringify(found.slice(0, 5))}`).toBe(0);
}
