import { readdirSync, readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { reportStream } from '#libs/contracts';
import { SITE_SETTING_LIST } from '#libs/kinds';
import { backUpBeforeUpgrade } from '../../../apps/manager/src/manager-backup/before-upgrade.js';
import { readHead } from '../../../apps/manager/src/manager-backup/file/backup-head.js';
import { CommandEnvelopes } from '../../../apps/manager/src/fleet/commands/command-envelopes.js';
import { init } from '../../../apps/manager/src/init/init.js';
import { installedSite } from '../../../apps/manager/src/installation/site.js';
import { snakeCase } from '../../../apps/manager/src/platform/database/snake-case-naming.js';
import { MIGRATIONS } from '../../../migrations/index.js';
import { AgentProcess } from '../harness/agent-process.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { TestManager } from '../harness/manager.js';
import { type ApiDocument, missingFields, readableRoutes } from './answers.js';
import { runCli } from './command-line.js';
import { ENVIRONMENT, Release, RELEASES, releasesWith, LAST_RELEASE, readLastInterface } from './release.js';

/** These routes need an answer from a director's kernel, and this spec has no director. */
const LIVE = ['/connections'];

const { version: VERSION } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8')) as {
  readonly version: string;
};

type Command = Parameters<CommandEnvelopes['buildEnvelope']>[0];

interface Node {
  readonly id: string;
  readonly name: string;
  readonly status: {
    readonly state: string;
    readonly reason: string;
    readonly agentVersion: string | null;
    readonly desiredRevision: number;
    readonly observedRevision: number;
  };
}

describe.each(readdirSync(RELEASES))('compatibility with release %s', (name) => {
  const isLast = name === LAST_RELEASE;
  let release: Release;
  let manager: TestManager;
  let client: ApiClient;
  let database: TestDatabase;
  const agents: AgentProcess[] = [];

  const serve = async (): Promise<void> => {
    manager = await TestManager.start(release.stores, ENVIRONMENT);
    client = manager.stranger().with(release.facts.token);
  };
  const node = async (): Promise<Node> => {
    const { nodeId } = (await release.readJson('agent/identity.json')) as { readonly nodeId: string };
    const answer = await client.get(`/nodes/${nodeId}`);
    expect(answer.status, answer.text).toBe(200);
    return answer.body as Node;
  };
  const agentOf = async (folder: string, bundle?: string): Promise<AgentProcess> => {
    await release.agentFolder(folder);
    const agent = await AgentProcess.start(release.stores.dir, folder, bundle);
    agents.push(agent);
    return agent;
  };
  /** Checks that the node gets a new document, applies it, and reports that. */
  const follows = async (agent: AgentProcess, version: string, newName: string): Promise<void> => {
    const { id } = await node();
    // Any revision is accepted: reports of an agent that has just started may change the node, but never its name.
    const answer = await client.patch(`/nodes/${id}`, { name: newName }, { 'if-match': '*' });
    expect(answer.status, answer.text).toBeLessThan(300);
    let last: Node | undefined;
    await eventually(`${newName} to be up`, 20_000, async () => {
      last = await node();
      const { state, agentVersion, desiredRevision, observedRevision } = last.status;
      return state === 'up' && agentVersion === version && desiredRevision === observedRevision;
    }).catch((cause: unknown) => {
      throw new Error(`${JSON.stringify(last)}\n${agent.log}`, { cause });
    });
    const document = await readFile(join(agent.stateDir, 'machine-state.json'), 'utf8');
    expect(JSON.parse(document)).toMatchObject({ name: newName });
  };

  beforeAll(async () => {
    release = await Release.open(name);
    database = await TestDatabase.connect(release.stores.postgres.url);
  });
  afterAll(async () => {
    await Promise.all(agents.map((agent) => agent.kill()));
    await database.close();
    await manager.stop();
    await release.stores.stop();
  });

  it('its database loses no row in the migrations', async () => {
    const tables = await database.rows<{ name: string }>(
      `SELECT schemaname || '.' || tablename AS name FROM pg_tables WHERE schemaname IN ('public', 'sms') AND tablename <> 'schema_migration'`,
    );
    const counts = `SELECT ${tables.map(({ name: table }) => `(SELECT count(*) FROM ${table}) AS "${table}"`).join(', ')}`;
    const [before] = await database.rows(counts);
    const listMigrations = async (): Promise<string[]> =>
      (await database.rows<{ name: string }>('SELECT name FROM schema_migration ORDER BY id')).map((row) => row.name);
    const own = await listMigrations();
    expect(own.length).toBeGreaterThan(0);
    const config = readManagerConfig({ ...release.stores.environment(), ...ENVIRONMENT });
    const kept = await backUpBeforeUpgrade(installedSite(), config);
    await init(config, new Date());
    expect(await database.rows(counts)).toEqual([before]);
    expect(await backUpBeforeUpgrade(installedSite(), config), 'a backup though no table will change').toBeNull();
    // A program that knows only these migrations can restore the backup. Until the schema changes, none is needed.
    const backedUp = kept && readHead(await readFile(kept.file), '')?.head.migrations;
    expect(backedUp).toEqual(own.length < MIGRATIONS.length ? own : null);
    expect(await listMigrations()).toEqual([...own, ...MIGRATIONS.slice(own.length).map((one) => one.name)]);
    await serve();
  });

  it('its revisions say that an address had no node, public address or partner, so a restore removes those', async () => {
    const statement = `SELECT DISTINCT body @> '{"node_id": null, "public_address": null, "paired_with": null}' AS "isComplete"
      FROM configuration_object WHERE type = 'address'`;
    expect(await database.rows(statement)).toEqual([{ isComplete: true }]);
  });

  it('its revisions have every setting of a site, so an undo can take back the first change of one', async () => {
    const columns = SITE_SETTING_LIST.map(([setting]) => snakeCase(setting));
    const statement = `SELECT DISTINCT lacking.name FROM configuration_object, unnest($1::text[]) AS lacking (name)
      WHERE type = 'site' AND NOT body ? lacking.name`;
    expect(await database.rows(statement, [columns])).toEqual([]);
  });

  it.runIf(name === '0.3')(
    'its sites keep their store’s name and follow changed links, in every revision too',
    async () => {
      const caches = { former_store: 'main', caches_links: false, uses_page_cache: false };
      const statement = `SELECT DISTINCT body @> '${JSON.stringify(caches)}' AS "isComplete"
      FROM (SELECT body FROM configuration_object WHERE type = 'site' UNION ALL SELECT to_jsonb(site) FROM site) sites`;
      expect(await database.rows(statement)).toEqual([{ isComplete: true }]);
    },
  );

  it('its token works, and the cluster matches its documents for `apply`', async () => {
    // A document with an SMS password always counts as a change, so the release's export, which has none, is used where there is one.
    const documents = releasesWith('export.yaml').includes(name) ? 'export.yaml' : 'cluster.yaml';
    const args = ['apply', '-f', release.pathOf(documents), '--dry-run', '--exit-code'];
    expect(await runCli(manager, release, args)).toMatchObject({ status: 0, out: '' });
    expect((await client.get('/audit/verification')).body).toMatchObject({ isIntact: true });
  });

  it('its data is served with every field that the API of the last release had', async () => {
    const document = (await readLastInterface('openapi.json')) as ApiDocument;
    const routes = readableRoutes(document).filter(({ path }) => !LIVE.includes(path));
    const session = await manager.logIn(release.facts.user, release.facts.password);
    expect(routes.length).toBeGreaterThan(30);
    for (const { path, schema } of routes) {
      const { status, body } = (await session.get(path)) as { readonly status: number; readonly body: unknown };
      expect({ path, status, missing: missingFields(document, schema, body) }).toEqual({
        path,
        status: 200,
        missing: [],
      });
    }
  });

  it.runIf(isLast)('its agent works with today’s manager', async () => {
    const old = await agentOf('agent', await release.agentBundle());
    await follows(old, release.facts.version, 'still-old');
    expect(old.log).toBe('');
    await old.kill();
  });

  it('today’s agent continues with the directory of its agent', async () => {
    if (!isLast) await release.agentFolder('agent');
    const present = await AgentProcess.start(release.stores.dir, 'agent');
    agents.push(present);
    await follows(present, VERSION, 'updated');
    await present.kill();
    // An invalid report would be dropped and would raise an alarm.
    const { items } = (await client.get('/alarms')).body as { readonly items: readonly { readonly code: string }[] };
    expect(items.map(({ code }) => code)).not.toContain('invalid-reports');
  });

  it.runIf(isLast)('its agent can still join', async () => {
    const cluster = await TestCluster.startJoinable();
    try {
      const agent = await AgentProcess.start(cluster.stores.dir, 'agent', await release.agentBundle());
      agents.push(agent);
      const answer = await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] });
      expect(await cluster.ended(answer, 30_000), agent.log).toMatchObject({ state: 'succeeded' });
      await agent.kill();
    } finally {
      await cluster.stop();
    }
  });

  it.runIf(isLast)('its agent could not join if it were a release older', async () => {
    const cluster = await TestCluster.startJoinable();
    try {
      const bundle = await release.agentBundle();
      await writeFile(bundle, (await readFile(bundle, 'utf8')).replace(/(?<=AGENT_VERSION = ")[^"]+/, '0.3.9'));
      const agent = await AgentProcess.start(cluster.stores.dir, 'agent', bundle);
      agents.push(agent);
      const answer = await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] });
      const { state, error } = await cluster.ended(answer, 30_000);
      expect([state, error?.message]).toEqual(['failed', expect.stringContaining('0.3.9')]);
      expect((await cluster.admin.get('/nodes')).body).toMatchObject({
        items: [{ status: { membership: 'joining' } }],
      });
      await agent.kill();
    } finally {
      await cluster.stop();
    }
  });

  it.runIf(isLast)('its director reads today’s documents', async () => {
    const { machineState } = await release.contracts();
    await client.patch('/director-settings', { spec: { timeouts: { tcpSeconds: 800 } } });
    const [command] = await database.rows<Command & Record<string, unknown>>(
      `SELECT id, type, payload, machine_id AS "machineId" FROM command
       WHERE machine_name = 'director-1' ORDER BY id DESC LIMIT 1`,
    );
    const { payload } = await manager.app.get(CommandEnvelopes, { strict: false }).buildEnvelope(command as Command);
    const newest = payload as { readonly state: unknown };
    expect(JSON.stringify(newest)).toContain('"tcpSeconds":800');
    expect(machineState.safeParse(newest.state)).toMatchObject({ success: true });
  });

  it.runIf(isLast)('its other nodes read today’s documents', async () => {
    const { machineState } = await release.contracts();
    const commands = await database.rows<Command & Record<string, unknown>>(
      `SELECT DISTINCT ON (machine_id) id, type, payload, machine_id AS "machineId", machine_name AS "machineName"
       FROM command WHERE type = 'machine-state.apply' AND machine_id <> $1 ORDER BY machine_id, id DESC`,
      [(await node()).id],
    );
    expect(commands.length).toBeGreaterThan(0);
    for (const command of commands) {
      const { payload } = await manager.app.get(CommandEnvelopes, { strict: false }).buildEnvelope(command);
      const { state } = payload as { readonly state: unknown };
      expect(machineState.safeParse(state), command.machineName).toMatchObject({ success: true });
    }
  });

  it.runIf(isLast)('its manager reads the reports of today’s agent', async () => {
    const { report } = await release.contracts();
    const { id } = await node();
    await manager.stop();
    const { socket, password } = release.stores.redis;
    const redis = new Redis({ path: socket, username: 'manager', password });
    await redis.del(reportStream(id));
    // In this directory the agent has a document from the old manager, so it knows the manager's release.
    await agentOf('agent-of-old-manager');
    // No manager reads the reports here, so only the newest node reports remain.
    const seen = new Map<string, { readonly kind: string }>();
    // The answers to a queued command can come before the first report about the node.
    await eventually('three reports, one of them about the node', 20_000, async () => {
      for (const [at, [, text = '']] of await redis.xrange(reportStream(id), '-', '+'))
        seen.set(at, JSON.parse(text) as { kind: string });
      return seen.size >= 3 && [...seen.values()].some(({ kind }) => kind === 'machine');
    });
    redis.disconnect();
    for (const one of seen.values())
      expect(report.safeParse(one), JSON.stringify(one)).toMatchObject({ success: true });
    await serve();
  });
});
