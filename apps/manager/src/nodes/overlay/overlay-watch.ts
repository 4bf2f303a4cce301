import { Injectable } from '@nestjs/common';
import { OVERLAY_PACKAGE } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { PackageInstallations } from '../core/package-installations.service.js';
import { deleteOverlayHosts, type OverlayHost, readOverlayHosts, saveOverlayHost } from './overlay-hosts.js';

const EVERY_MS = 5000;
const INSTALL_AGAIN_MS = 30 * 60_000;

/** Passes each node's key on to the others, takes removed nodes out of the overlay, and has WireGuard installed. */
@Injectable()
export class OverlayWatch extends BackgroundLoop {
  private readonly reportedKeys = new Map<string, string | undefined>();
  private readonly installedAtMs = new Map<string, number>();

  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly changes: ChangesService,
    private readonly packages: PackageInstallations,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    news: ReportNews,
  ) {
    super(EVERY_MS, EVERY_MS);
    news.listen((machineId, { overlay }) => {
      if (this.reportedKeys.get(machineId) === overlay?.publicKey) return;
      this.reportedKeys.set(machineId, overlay?.publicKey);
      this.runSoon();
    });
  }

  protected async work(): Promise<void> {
    const hosts = await readOverlayHosts(this.transactor.reader);
    if (hosts.length === 0) {
      this.sleepUntilChanged(['machine_state']);
      return;
    }
    const names = new Map((await this.machines.list()).map(({ id, name }) => [id, name]));
    const gone = hosts.filter(({ machineId }) => !names.has(machineId));
    if (gone.length > 0)
      await this.change('Take removed nodes out of the overlay network', gone, [], (tx) =>
        deleteOverlayHosts(tx, gone),
      );
    for (const host of hosts) {
      const [name, seen] = [names.get(host.machineId), this.store.getLatest(host.machineId)];
      if (name === undefined || !isFresh(seen, this.clock.now())) continue;
      const { overlay, missingPackages = [] } = seen.report;
      // A node that reports the key of another would cut that one off.
      if (overlay !== undefined && !hosts.some(({ publicKey }) => publicKey === overlay.publicKey)) {
        const next = { ...host, publicKey: overlay.publicKey };
        await this.change(`Connect ${name} to the overlay network`, [host], [next], (tx) => saveOverlayHost(tx, next));
      }
      if (missingPackages.includes(OVERLAY_PACKAGE)) await this.install(host.machineId);
    }
  }

  private async install(machineId: string): Promise<void> {
    const nowMs = this.clock.now().getTime();
    if (nowMs - (this.installedAtMs.get(machineId) ?? 0) < INSTALL_AGAIN_MS) return;
    await this.packages.begin(SYSTEM_ACTOR, machineId, ['overlay'], false);
    this.installedAtMs.set(machineId, nowMs);
  }

  private async change(
    title: string,
    before: readonly OverlayHost[],
    after: readonly OverlayHost[],
    write: (tx: EntityManager) => Promise<void>,
  ): Promise<void> {
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'overlay.follow',
      title,
      work: async (tx) => {
        await write(tx);
        const { id, name } = await readCluster(tx);
        const subject = { type: 'cluster', id, name: name ?? '' };
        return { subject, before: { hosts: before }, after: { hosts: after }, object: null };
      },
    });
  }
}
