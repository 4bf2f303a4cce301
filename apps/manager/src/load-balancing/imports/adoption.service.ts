import { Injectable } from '@nestjs/common';
import type { ImportedService } from '#libs/adopt';
import { actions, advise, DomainError } from '#libs/errors';
import { formatKey } from '#libs/ipvs';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import type { CreateVirtualService } from '../services/virtual-service.dto.js';
import { VirtualServicesService } from '../services/virtual-services.service.js';
import { AdoptedAddresses } from './adopted-addresses.js';
import { adoptionPlan } from './adoption-plan.js';
import { apiShapeOf } from './api-shape.js';
import { Directors } from './directors.js';
import type { AdoptService } from './import.dto.js';
import { type ImportEntity, ImportedServiceEntity } from './import.entity.js';
import { foundService, importSubject, lockImport } from './imports.service.js';
import { EncryptedServices } from './encrypted-services.js';
import {
  type IndexedReport,
  indexReport,
  type DirectorComparison,
  compareWithDirector,
} from './director-comparison.js';
import { readKeyHolders } from './key-holders.js';

export interface Adoption {
  readonly importId: string;
  readonly position: number;
  readonly input: AdoptService;
  readonly dryRun: boolean;
}

/** Adopts existing services one at a time. Directorate starts managing them as they are in the kernel. */
@Injectable()
export class AdoptionService {
  constructor(
    private readonly changes: ChangesService,
    private readonly services: VirtualServicesService,
    private readonly addresses: AdoptedAddresses,
    private readonly directors: Directors,
    private readonly encrypted: EncryptedServices,
  ) {}

  async adopt(actor: Actor, adoption: Adoption): Promise<ChangeResult<ImportEntity>> {
    const reports = (await this.directors.list()).map(indexReport);
    const comparisons: DirectorComparison[] = [];
    const result = await this.changes.apply({
      actor,
      dryRun: adoption.dryRun,
      action: 'import.adopt',
      title: 'Take over a service',
      work: async (tx) => {
        const object = await lockImport(tx, adoption.importId);
        const row = await foundService(tx, adoption.importId, adoption.position);
        const service = await this.encrypted.decrypt(row);
        await assertKeyFree(tx, service);
        comparisons.push(...reports.map((report) => compareWithDirector(service, report)));
        assertKnown(comparisons);
        const virtualServiceId = await this.adoptService(tx, actor, object, service, adoption, reports);
        // This comes last, so that nobody is asked to confirm an adoption that is then refused.
        assertRemovalsAccepted(comparisons, adoption.input.acceptRemovals ?? false);
        await tx.update(
          ImportedServiceEntity,
          { importId: object.id, position: row.position },
          { virtualServiceId, isSkipped: false },
        );
        const after = { service: row.name, key: row.serviceKey, virtualServiceId };
        return { subject: importSubject(object), before: null, after, object };
      },
    });
    return { ...result, plan: result.plan === null ? null : adoptionPlan(result.plan, comparisons) };
  }

  private async adoptService(
    tx: EntityManager,
    actor: Actor,
    { foundAddresses }: ImportEntity,
    service: ImportedService,
    { input: { name }, dryRun }: Adoption,
    reports: readonly IndexedReport[],
  ): Promise<string> {
    const { key } = service;
    const found = key.kind === 'address' ? foundAddresses.find(({ address }) => address === key.address) : undefined;
    await this.addresses.adoptAddress(tx, service, reports, found?.prefixLength ?? null);
    // The cast is safe: our own importer built this shape from the same schemas that validate the input.
    const { spec, realServers } = apiShapeOf(service);
    // The previous load balancer probed each server at its own address, and adoption must not change that.
    const servers = realServers.map((server) => ({ spec: { ...(server.spec as object), checkPath: null } }));
    const input = { spec, realServers: servers, name: name ?? service.name } as unknown as CreateVirtualService;
    const { object } = await this.services.creation(actor, input, { dryRun }).work(tx);
    await tx.query('INSERT INTO adopted_service (virtual_service_id, service_key) VALUES ($1, $2)', [
      object.id,
      formatKey(key),
    ]);
    return object.id;
  }
}

async function assertKeyFree(tx: EntityManager, { key }: ImportedService): Promise<void> {
  const holder = (await readKeyHolders(tx))(key);
  if (holder === undefined) return;
  throw new DomainError('service-exists', `${formatKey(key)} is already used by the virtual service ${holder.name}.`, {
    hint: `Change ${holder.name} to match the import, and skip the imported service.`,
  });
}

/** A service can be adopted only if the kernel tables of all directors are known. */
function assertKnown(comparisons: readonly DirectorComparison[]): void {
  const silent = comparisons.find(({ presence }) => presence === 'unknown');
  const advice = advise`Check the directors ${actions.call('nodes.list')}, then adopt the service again.`;
  if (comparisons.length === 0)
    throw new DomainError('conflict', 'The cluster has no director that could adopt the service.', advice);
  if (silent === undefined) return;
  throw new DomainError('conflict', `${silent.directorName} has not reported its IPVS table recently.`, advice);
}

function assertRemovalsAccepted(comparisons: readonly DirectorComparison[], areAccepted: boolean): void {
  const removals = comparisons.flatMap(({ steps }) =>
    (steps ?? []).filter(({ command }) => command.startsWith('ipvsadm -d ')),
  );
  const [first] = removals;
  if (first === undefined || areAccepted) return;
  const advice = advise`Add the missing real servers to the file and import it again, or ${actions.repeatWith('acceptRemovals')}.`;
  const count = removals.length === 1 ? 'a real server' : `${removals.length} real servers`;
  throw new DomainError(
    'confirmation-required',
    `Adopting the service would remove ${count} from the IPVS table: ${first.command}.`,
    advice,
  );
}
