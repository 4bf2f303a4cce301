import { createHash } from 'node:crypto';
import { type CommandType, KNOWN_SECTIONS, type MachineReport, type MachineState } from '#libs/contracts';
import { MachineAccess } from '../../../apps/manager/src/platform/redis/machine-access.js';
import type { TestCluster } from './cluster.js';
import { HandMachine } from './hand-machine.js';

/** Every text of the node is this one. */
export const NODE_TEXT = 'internal-detail at /var/lib/directorate-agent';
const PASSWORD = 'password of the node';

export interface FailingNode {
  readonly receivedTypes: ReadonlySet<CommandType>;
  stop(): Promise<void>;
}

/** Gives a member an agent that serves its sites, databases and mail well enough to get commands, and fails them all. */
export async function startFailingNode(
  { manager, stores }: TestCluster,
  id: string,
  name: string,
): Promise<FailingNode> {
  await manager.app
    .get(MachineAccess, { strict: false })
    .grant(id, createHash('sha256').update(PASSWORD).digest('hex'));
  const machine = new HandMachine(id, name, PASSWORD, stores, manager.clusterId);
  const [redis, receivedTypes] = [await machine.connect(), new Set<CommandType>()];
  let document: MachineState | undefined;
  await machine.work(async ({ commandId, type, payload }) => {
    receivedTypes.add(type);
    if (type === 'machine-state.apply') document = (payload as { state: MachineState }).state;
    await machine.answer(
      redis,
      commandId,
      type === 'mail.test'
        ? { result: { isDelivered: false, reason: NODE_TEXT } }
        : { outcome: 'failed', error: { code: 'conflict', message: NODE_TEXT } },
    );
  });
  const timer = setInterval(() => {
    const report = machine.machineReport({ sections: [...KNOWN_SECTIONS], ...observe(document) });
    machine.report(redis, report).catch(() => undefined);
  }, 300);
  return {
    receivedTypes,
    stop: async () => {
      clearInterval(timer);
      await machine.leave();
    },
  };
}

function observe(document: MachineState | undefined): Partial<MachineReport> {
  const { mounts = [], sites, databaseServers = [] } = document?.sections ?? {};
  const [detail, since] = [NODE_TEXT, new Date().toISOString()];
  return {
    failures: [{ subject: 'nginx', message: detail }],
    mounts: mounts.map(({ id }) => ({ id, state: 'mounted', detail, since })),
    sites: (sites?.served ?? []).map(({ id }) => ({ id, state: 'serving', detail, warning: detail, since })),
    php: { versions: ['8.2'], unenforcedBecause: detail, unsandboxedBecause: detail, hits: [] },
    mailServer: { state: 'serving', detail, queuedCount: 0, isSingle: true },
    databaseServers: databaseServers.map(({ id, databases, users }) => ({
      id,
      state: 'serving',
      detail,
      version: '10.11',
      isProtected: false,
      freeBytes: 2 ** 40,
      backup: { state: 'failed', detail, at: since },
      sizes: [],
      troubles: [...databases, ...users].map((one) => ({ id: one.id, message: detail })),
    })),
  };
}
