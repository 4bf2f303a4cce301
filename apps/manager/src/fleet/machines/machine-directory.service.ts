import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { isInOverlay } from '#libs/net';
import { rowsOf } from '../../platform/database/rows-of.js';
import { findPrivateAddress, isOnPrivateNetwork, privateIpOf } from '../cluster/private-network.js';
import { readCluster } from '../cluster/read-cluster.js';
import { MachineDirectory, type IpvsAbilities, type KnownMachine } from './machine-directory.js';
import type { Machine } from './machine.js';
import { MachineRepository } from './machine.repository.js';
import { isMethodPossible, type NetworkPath } from './network-paths.js';

function needsTunnel(
  tested: readonly NetworkPath[],
  machines: readonly Machine[],
  modules?: readonly string[],
): boolean {
  const paths = tested.filter(({ directorId }) =>
    machines.some(({ id, roles }) => id === directorId && roles.includes('director')),
  );
  return (
    modules?.includes('ipip') !== false &&
    !isMethodPossible(paths, 'direct-routing') &&
    isMethodPossible(paths, 'tunneling')
  );
}

@Injectable()
export class MachineDirectoryService extends MachineDirectory {
  constructor(private readonly machines: MachineRepository) {
    super();
  }

  async list(tx: EntityManager): Promise<readonly KnownMachine[]> {
    const machines = await this.machines.list(tx);
    const modules = await rowsOf<{ machine_id: string; modules: string[] }>(
      tx,
      `SELECT machine_id, report->'tunnelModules' AS modules FROM observation WHERE report->'tunnelModules' IS NOT NULL`,
    );
    const modulesOf = new Map(modules.map((row) => [row.machine_id, row.modules]));
    // A director may report before it knows its role. An empty scheduler list therefore means "not reported yet".
    const seen = await rowsOf<{ machine_id: string; schedulers: string[]; ipvs: IpvsAbilities | null }>(
      tx,
      `SELECT machine_id, report->'schedulers' AS schedulers, nullif(report->'ipvs', 'null') AS ipvs
       FROM observation WHERE report->'schedulers' <> '[]'`,
    );
    const reported = new Map(seen.map((row) => [row.machine_id, row]));
    const cluster = await readCluster(tx);
    const privateIp = privateIpOf(cluster);
    const canBalancePrivately = machines
      .filter(({ roles }) => roles.includes('director'))
      .every((director) => isOnPrivateNetwork(director, privateIp));
    return machines.map(({ id, name, roles, addresses, facts }) => ({
      id,
      name,
      roles,
      addresses: addresses.map(({ address }) => address),
      privateAddress: canBalancePrivately ? findPrivateAddress({ addresses }, privateIp) : undefined,
      overlayAddresses: addresses.map(({ address }) => address).filter((one) => isInOverlay(one, cluster.overlay)),
      needsTunnel: cluster.overlay === null && needsTunnel(facts?.networkPaths ?? [], machines, modulesOf.get(id)),
      schedulers: reported.get(id)?.schedulers ?? null,
      tunnelModules: modulesOf.get(id) ?? null,
      ipvs: reported.get(id)?.ipvs ?? null,
    }));
  }
}
