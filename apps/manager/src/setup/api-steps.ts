import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { type ApiClient, type Schemas, unwrap } from '#libs/api-client';
import type { MachineRole } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { parseJoinKey } from '#libs/join-key';
import type { PrintLine } from './print-line.js';

type Node = Schemas['NodeView'];
type Operation = Schemas['OperationView'];

export const POLL_MS = 1000;
/** As long as an agent waits for apt. */
const PATIENCE_MS = 1_800_000;
export const AGAIN = 'Run the same command again; it continues from here.';

const addResult = z.object({ warnings: z.array(z.string()).default([]) });

/** Makes the manager's host a node with at least these roles, and waits for its first report. */
export async function joinOwnHost(
  api: ApiClient,
  joinKey: string,
  roles: readonly MachineRole[],
  print: PrintLine,
): Promise<Node> {
  const path = { id: parseJoinKey(joinKey, new Date()).nodeId };
  const read = () => api.GET('/api/v1/nodes/{id}', { params: { path } });
  const { data: present } = await read();
  if (present?.status.membership !== 'member') {
    const body = { joinKey, roles: [...roles], acceptWarnings: true };
    const { result } = await finish(api, unwrap(await api.POST('/api/v1/nodes', { body })).body);
    for (const warning of addResult.parse(result).warnings) print(`Warning       ${warning}`);
  } else if (!roles.every((role) => present.spec.roles.includes(role))) {
    const body = { spec: { roles: [...new Set([...present.spec.roles, ...roles])] } };
    unwrap(await api.PATCH('/api/v1/nodes/{id}', { params: { path, header: { 'If-Match': '*' } }, body }));
  }
  return poll('The agent has not reported', async () => {
    const node = unwrap(await read()).body;
    return node.status.fresh && node.status.resources !== null ? node : null;
  });
}

/** Waits for an operation, and throws if it fails. */
export async function finish(
  api: ApiClient,
  { operation }: { readonly operation: Operation | null },
): Promise<Operation> {
  if (operation === null) throw new Error('The manager started no operation');
  const ended = await poll(`${operation.title}: not finished`, async () => {
    const { body } = unwrap(await api.GET('/api/v1/operations/{id}', { params: { path: { id: operation.id } } }));
    return body.state === 'running' ? null : body;
  });
  if (ended.error === null) return ended;
  throw new DomainError('command-failed', `${ended.title}: ${ended.error.message}`, {
    hint: `${ended.error.hint ?? ''} ${AGAIN}`.trim(),
  });
}

export async function poll<T>(failure: string, probe: () => Promise<T | null>): Promise<T> {
  for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline;) {
    const found = await probe();
    if (found !== null) return found;
    await sleep(POLL_MS);
  }
  throw new DomainError('command-timeout', `${failure} after ${PATIENCE_MS / 60_000} minutes.`, { hint: AGAIN });
}
