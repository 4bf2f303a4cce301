import { vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { ObservationStore } from '../../../../apps/manager/src/fleet/observations/observation-store.js';
import { SilentMachines } from '../../../../apps/manager/src/fleet/observations/watch/silent-machines.js';
import type { ApiClient } from '../../harness/api-client.js';
import type { TestCluster } from '../../harness/cluster.js';
import type { PlayedAgent } from './played-agent.js';

export type Operation = Schemas['OperationView'];

/** Longer than the manager waits for a node that serves nobody. */
const SILENCE_MS = 21_000;
const PATIENT = { timeout: 60_000, interval: 250 };

/** A customer gets the wording of the panel. */
export const readOperation = async (client: ApiClient, id: string): Promise<Operation> =>
  (await client.get(`/operations/${id}`, { prefer: 'owner-wording' })).body as Operation;

/** Returns the id of the operation that a request has started. */
export async function start(request: PromiseLike<{ status: number; text: string; body: unknown }>): Promise<string> {
  const { status, text, body } = await request;
  if (status >= 300) throw new Error(`Refused with ${status}: ${text}`);
  return (body as { operation: Operation }).operation.id;
}

export async function readEnd(client: ApiClient, id: string): Promise<Operation> {
  await vi.waitUntil(async () => (await readOperation(client, id)).state !== 'running', PATIENT);
  return readOperation(client, id);
}

export async function waitUntilHeard({ manager }: TestCluster, agents: readonly PlayedAgent[]): Promise<void> {
  const store = manager.app.get(ObservationStore, { strict: false });
  const sinceMs = Date.now();
  const isHeard = ({ machine }: PlayedAgent) => Number(store.getLatest(machine.id)?.observedAt) > sinceMs;
  await vi.waitUntil(() => agents.every(isHeard), PATIENT);
}

/** Waits until the manager would give these nodes up, and has it check the waiting operations. */
export async function outlastPatience({ manager }: TestCluster, agents: readonly PlayedAgent[]): Promise<void> {
  const store = manager.app.get(ObservationStore, { strict: false });
  const isGone = ({ machine }: PlayedAgent) =>
    Date.now() - Number(store.getLatest(machine.id)?.observedAt) > SILENCE_MS;
  await vi.waitUntil(() => agents.every(isGone), PATIENT);
  await manager.app.get<{ work(): Promise<void> }>(SilentMachines, { strict: false }).work();
}
