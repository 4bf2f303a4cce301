import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';

const run = promisify(execFile);
let cluster: TestCluster;
let agent: AgentProcess;

interface Node {
  readonly id: string;
  readonly name: string;
  readonly status: { state: string; reason: string; desiredRevision: number; observedRevision: number };
}
const node = async (): Promise<Node> => {
  const [only] = ((await cluster.admin.get('/nodes')).body as { items: Node[] }).items;
  if (only === undefined) throw new Error('There is no node');
  return only;
};
/** The document that the node has on its disk. */
const document = async (): Promise<{ name: string; revision: number }> =>
  JSON.parse(await readFile(join(agent.stateDir, 'machine-state.json'), 'utf8')) as { name: string; revision: number };

async function rename(name: string): Promise<void> {
  const { id } = await node();
  const answer = await cluster.admin.patch(`/nodes/${id}`, { name }, { 'if-match': '*' });
  expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
  await eventually(`the machine to be ${name}`, 15_000, async () => (await document()).name === name);
}

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  agent = await AgentProcess.start(cluster.stores.dir, 'agent-1');
  const answer = await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] });
  expect((await cluster.ended(answer)).state).toBe('succeeded');
});
afterAll(async () => {
  await agent.kill();
  await cluster.stop();
});

it('resumes from a backup: nodes that are ahead are named, get the restored state, and accept changes', async () => {
  const { url } = cluster.stores.postgres;
  const file = join(cluster.stores.dir, 'backup.sql');
  await rename('before-the-backup');
  await run('pg_dump', ['--no-owner', '--schema=public', `--file=${file}`, url]);
  await rename('after-the-backup');
  await rename('after-the-backup-again');
  const lost = await document();

  await cluster.restart(async () => {
    await run('psql', ['-v', 'ON_ERROR_STOP=1', '-q', '-c', 'DROP SCHEMA public CASCADE', '-f', file, url]);
    await cluster.stores.redis.kill();
    await cluster.stores.redis.whenReady(10_000);
  });

  await eventually('the restored configuration', 30_000, async () => (await document()).name === 'before-the-backup');
  expect((await document()).revision).toBeGreaterThan(lost.revision);
  const events = (await cluster.admin.get('/events?type=node-changed')).body as { items: { message: string }[] };
  expect(events.items.map(({ message }) => message)).toContainEqual(
    expect.stringContaining(
      `before-the-backup is ahead of the restored database: it has configuration revision ${lost.revision}, but the newest in the database is ${lost.revision - 2}.`,
    ),
  );
  await eventually('the node to be up', 15_000, async () => {
    const { status } = await node();
    return status.state === 'up' && status.observedRevision === status.desiredRevision;
  });
  await rename('changed-again');
});
