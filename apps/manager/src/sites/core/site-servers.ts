import { Injectable } from '@nestjs/common';
import { ASK_PROVIDER, DomainError, OwnerConflict } from '#libs/errors';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../model/site.entity.js';
import { ServedSites } from './site-status.js';

/** Finds the app servers that can work in a site's sandbox. */
@Injectable()
export class SiteServers {
  constructor(
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
  ) {}

  /**
   * The order is constant, so that each action sees the files of the one before it, whatever NFS has cached. `task`
   * completes the sentence "No app server can".
   */
  async list(site: SiteEntity, task: string): Promise<Machine[]> {
    if (site.state !== 'active') throw new OwnerConflict(`The site ${site.name} is ${site.state}.`);
    const machines = await this.machines.list();
    const reporting = await this.reports.addSiteIds(this.reports.readFor(machines));
    const { nodes, reason } = new ServedSites(reporting).readCondition(site);
    if (nodes.some(({ state }) => state === 'paused'))
      throw new OwnerConflict(`The site ${site.name} is paused while its files are moved, restored or recovered.`);
    const serving = reporting.filter(({ id }) => nodes.some((node) => node.nodeId === id && node.state === 'serving'));
    if (serving.length === 0)
      throw new DomainError('conflict', `No app server can ${task}. ${reason}`, {
        forOwner: `No server can ${task}. ${ASK_PROVIDER}`,
      });
    return machines
      .filter(({ id }) => serving.some((node) => node.id === id))
      .toSorted((one, other) => Number(one.isInMaintenance) - Number(other.isInMaintenance));
  }
}
