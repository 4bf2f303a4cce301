import { expect, vi } from 'vitest';
import { OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import { DatabaseWatch } from '../../../../apps/manager/src/databases/status/database-watch.js';
import { DnsWatch } from '../../../../apps/manager/src/dns/dns-watch.js';
import { ObservationStore } from '../../../../apps/manager/src/fleet/observations/observation-store.js';
import { StatusWatch } from '../../../../apps/manager/src/fleet/observations/watch/status-watch.js';
import { MailServiceWatch } from '../../../../apps/manager/src/mail/status/mail-service-watch.js';
import { AffectedSites } from '../../../../apps/manager/src/monitoring/alarms/affected-sites.js';
import { AlarmNotifier } from '../../../../apps/manager/src/monitoring/notification/notifier.js';
import { StorageWatch } from '../../../../apps/manager/src/storage/watch/storage-watch.js';
import { requireAccepted } from '../../harness/hosting-provider.js';
import { decodeMail, MailServer } from '../../harness/mail-server.js';
import type { SampleCluster } from '../support/sample-cluster.js';
import { listAlarmingSites, listContradictions } from './contradictions.js';
import { type Fault, SITES, Truth } from './faults.js';
import { PlayedNodes } from './played-nodes.js';
import { readViews } from './views.js';

interface Loop {
  work(): Promise<unknown>;
  onApplicationShutdown(): Promise<void>;
}

/** How often the views are read before a contradiction counts. */
const ROUNDS = 3;
const WATCHES = [StatusWatch, StorageWatch, DatabaseWatch, MailServiceWatch, DnsWatch, AffectedSites, AlarmNotifier];

const listLoops = ({ cluster }: SampleCluster): Loop[] =>
  WATCHES.map((type) => cluster.manager.app.get<unknown, Loop>(type, { strict: false }));

/** Gives a store and a database service nodes of their own, so that each can fail alone. */
async function addDedicatedNodes(sample: SampleCluster): Promise<void> {
  await sample.addNode('nfs-1', 61, ['storage']);
  await sample.addNode('db-1', 62, ['standby']);
  const sites = Object.entries(SITES).filter(([name]) => name !== 'blog');
  const documents = [
    { kind: 'store', name: 'own', spec: { nodeId: 'nfs-1', sizeBytes: 2 ** 34 } },
    { kind: 'database-service', name: 'own', spec: { nodeId: 'db-1' } },
    ...sites.flatMap(([name, { store, database }]) => [
      { kind: 'site', name, spec: { domains: [`${name}.example`], store, virtualIp: '198.51.100.81' } },
      ...(database === undefined ? [] : [{ kind: 'database', site: name, name, spec: { service: database } }]),
    ]),
  ];
  const { status, err } = await sample.apply(documents, '--yes');
  expect(status, err).toBe(0);
}

/** Plays faults in the sample cluster, and compares all views with each other and with what clients get. */
export class FaultPlay {
  private constructor(
    private readonly sample: SampleCluster,
    private readonly played: PlayedNodes,
    private readonly mailServer: MailServer,
  ) {}

  /** Replaces the cluster's nodes with simulated ones, and stops the manager's alarm loops. Neither is undone. */
  static async start(sample: SampleCluster): Promise<FaultPlay> {
    await addDedicatedNodes(sample);
    const { admin, manager } = sample.cluster;
    // A new object has some minutes to start.
    for (const table of ['store', 'database_service', 'mail_service', 'dns_service', 'site', 'virtual_service'])
      await manager.query(
        `UPDATE ${table} SET created_at = now() - interval '1 day', updated_at = now() - interval '1 day'`,
      );
    await manager.query(`UPDATE machine SET joined_at = now() - interval '1 day'`);
    for (const loop of listLoops(sample)) await loop.onApplicationShutdown();
    const [played, mailServer] = [await PlayedNodes.start(sample), new MailServer()];
    const spec = { enabled: true, emails: ['admin@hosting.example'], mail: await mailServer.listen() };
    await requireAccepted(admin.patch('/alarms/notification', { spec }));
    return new FaultPlay(sample, played, mailServer);
  }

  /** Expects one true answer during the fault, and after it has ended. */
  async expectOneAnswer(fault: Fault): Promise<void> {
    // Otherwise the next alarms would count as flapping, and cause no mail.
    await this.sample.cluster.manager.query(`UPDATE alarm SET created_at = created_at - interval '1 hour'`);
    this.mailServer.mails.length = 0;
    expect.soft((await this.play(fault)).join('\n')).toBe('');
    expect.soft((await this.play({})).join('\n'), 'afterwards').toBe('');
  }

  /** Returns the contradictions that last. The manager's own rounds would take half a minute for each fault. */
  async play(fault: Fault): Promise<string[]> {
    const { sample, played, mailServer } = this;
    const truth = (played.truth = new Truth(fault));
    await this.deliverReports(truth);
    for (let round = 1; ; round += 1) {
      // Some alarms need two checks.
      for (const loop of [...listLoops(sample), ...listLoops(sample)]) await loop.work();
      const views = await readViews(sample);
      const mails = decodeMail(mailServer.mails.join('\n'));
      const unmailed = listAlarmingSites(views, truth).filter((domain) => !mails.includes(domain));
      const found = [
        ...listContradictions(views, truth),
        ...unmailed.map((domain) => `site ${domain}: no mail names it`),
      ];
      if (found.length === 0 || round === ROUNDS) return found;
    }
  }

  async stop(): Promise<void> {
    this.played.stop();
    await this.mailServer.close();
  }

  /** Waits until the manager has new reports, and lets the last reports of the other nodes expire. */
  private async deliverReports(truth: Truth): Promise<void> {
    const { sample, played } = this;
    const store = sample.cluster.manager.app.get(ObservationStore, { strict: false });
    const [reporting, others] = [true, false].map((wanted) =>
      sample.nodes.filter(({ name }) => truth.isReporting(name) === wanted),
    );
    await played.report();
    const sentAt = new Date().toISOString();
    await played.report();
    await vi.waitUntil(() => reporting!.every(({ id }) => (store.getLatest(id)?.report.at ?? '') >= sentAt), 60_000);
    for (const { id } of others!) store.getLatest(id)?.observedAt.setTime(Date.now() - 2000 * OBSERVATION_TTL_SECONDS);
  }
}
