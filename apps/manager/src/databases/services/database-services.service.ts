import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DATABASE_PORT } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { KindObjects, toObjectView } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import type { ObjectPair } from '../../changes/model/revision.js';
import { namesIn } from '../../platform/common/names-in.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { given } from '../../platform/schemas/written.js';
import { Voters } from '../../redundancy/arbiter/voters.js';
import { prefixLengthFor } from '../../redundancy/groups/networks.js';
import { listAddressOwners } from '../../redundancy/groups/role-addresses.js';
import { RoleSources } from '../../redundancy/sources/role-sources.js';
import { readClaims } from '../model/claims.js';
import {
  DatabaseServiceEntity,
  type DatabaseServiceSpec,
  nodeIdsOf,
  readDatabaseServices,
} from '../model/database-service.entity.js';
import { readWebmailDatabase } from '../model/tool-logins.js';
import { describeForAdmins, type ServiceCondition, ServiceConditions } from '../status/service-conditions.js';
import { toStandbyView } from '../status/standby.dto.js';
import { databaseServiceApi, type DatabaseServiceStatusView, type WrittenService } from './database-service.dto.js';
import { startAloneOn } from './lost-service.js';
import { findServiceFaults, type Surroundings } from './service-faults.js';
import type { WithAvailability } from '../../fleet/availability/availability.js';

const DEFAULTS = { nodeId: '', standbyNodeId: null, address: null, memoryMegabytes: 256 };
const EXTERNAL_PORT = 3306;
const SERVICES_MAX = 64;

/** Reads database services, and builds the changes that create, update and delete them. */
@Injectable()
export class DatabaseServices extends KindObjects<DatabaseServiceEntity, WrittenService> {
  constructor(
    services: KindServices,
    private readonly cluster: ClusterViewReader,
    private readonly manager: ManagerAddresses,
    private readonly roles: RoleSources,
    private readonly voters: Voters,
    private readonly conditions: ServiceConditions,
  ) {
    super(services, databaseServiceApi, {
      entity: DatabaseServiceEntity,
      lock: 'hosting',
      table: { assertRestorable },
    });
  }

  override async views(rows: readonly DatabaseServiceEntity[]): Promise<object[]> {
    return [...(await this.conditions.read(rows)).values()].map((condition) => {
      const { prefixLength: _prefixLength, founderId: _founderId, external, ...spec } = condition.service.spec;
      const shown = { ...spec, external: external && { ...external, password: null } };
      return { ...toObjectView(condition.service), spec: shown, status: toStatusView(condition) };
    });
  }

  protected override async completeSpec(
    tx: EntityManager,
    { external: writtenExternal, ...written }: WrittenService,
    present: DatabaseServiceEntity | null,
  ): Promise<DatabaseServiceSpec> {
    const external = await this.completeExternal(writtenExternal, present?.spec.external ?? null);
    const port = external === null ? DATABASE_PORT : EXTERNAL_PORT;
    const merged = { ...DEFAULTS, port, ...present?.spec, acceptsDataLoss: false, ...given(written), external };
    const context = await this.cluster.context(tx);
    const { machines } = context;
    const address = merged.address && canonicalAddress(merged.address);
    const node = machines.find(({ id }) => id === merged.nodeId);
    const prefixLength = address === null ? null : (prefixLengthFor(address, node) ?? null);
    const spec = { ...merged, address, prefixLength, founderId: present?.spec.founderId ?? merged.nodeId };

    const otherServices = (await readDatabaseServices(tx)).filter(({ id }) => id !== present?.id);
    if (otherServices.length >= SERVICES_MAX)
      throw new DomainError(
        'conflict',
        `The cluster already has ${SERVICES_MAX} database services, which is the limit.`,
      );
    const addressOwners = listAddressOwners(await this.roles.read(tx, context), context, this.manager.list());
    const mayHaveFailedOver = await this.voters.haveStarted(tx);
    return this.checkSpec(tx, spec, present?.spec ?? null, {
      machines,
      otherServices,
      addressOwners,
      mayHaveFailedOver,
    });
  }

  private async checkSpec(
    tx: EntityManager,
    wanted: DatabaseServiceSpec,
    present: DatabaseServiceSpec | null,
    around: Surroundings,
  ): Promise<DatabaseServiceSpec> {
    const isLost = present !== null && !around.machines.some(({ id }) => nodeIdsOf(present).includes(id));
    const startsEmpty = isLost && wanted.acceptsDataLoss;
    const spec = startsEmpty ? startAloneOn(wanted.nodeId, wanted, around.otherServices) : wanted;
    const faults = findServiceFaults(spec, startsEmpty ? null : present, around);
    if (faults.length > 0) throw invalidInput(faults);
    if (spec.address === null || spec.address === present?.address) return spec;
    await this.voters.assertPossible(tx);
    if (present !== null) await this.voters.assertWorking(tx);
    return spec;
  }

  /** Databases that still exist are already checked, as references. */
  protected override async assertUnused(tx: EntityManager, { id, name }: DatabaseServiceEntity): Promise<void> {
    if ((await readWebmailDatabase(tx))?.siteId === id)
      throw new DomainError('conflict', `The database service ${name} has the contacts and settings of webmail.`, {
        hint: 'To give them up, turn webmail off first: remove its service domain. On another service, webmail starts without them.',
      });
    const kept = (await readClaims(tx, 'database')).filter(({ serviceId }) => serviceId === id);
    if (kept.length === 0) return;
    throw new DomainError(
      'conflict',
      `The database service ${name} has the data of removed databases: ${namesIn(kept)}.`,
      {
        hint: 'Purge them first with "directorate databases purge".',
      },
    );
  }

  private async completeExternal(
    written: WrittenService['external'],
    present: DatabaseServiceSpec['external'],
  ): Promise<DatabaseServiceSpec['external']> {
    if (written === undefined) return present;
    if (written === null) return null;
    const { host, user, password } = written;
    if (typeof password === 'string') return { host, user, password: await this.services.encryptSecret(password) };
    // The stored password is never sent to another host than the one that it was entered for.
    return { host, user, password: host === present?.host ? present.password : '' };
  }
}

function toStatusView(condition: WithAvailability<ServiceCondition>): DatabaseServiceStatusView {
  const { state, nodes, writer, sizes } = condition;
  const standby = toStandbyView(condition);
  return {
    state,
    reason: describeForAdmins(condition),
    availability: condition.availability,
    nodes: [...nodes],
    writer: writer?.node.name ?? null,
    version: writer?.server.version ?? null,
    ...(standby && { standby }),
    sizeBytes: writer === null ? null : [...sizes.values()].reduce((sum, bytes) => sum + bytes, 0),
    freeBytes: writer?.server.freeBytes ?? null,
  };
}

function assertRestorable(_tx: EntityManager, pairs: readonly ObjectPair[]): Promise<void> {
  for (const { type, name, before, after } of pairs) {
    const [former, current] = [before, after].map((body) => body?.['spec'] as DatabaseServiceSpec | undefined);
    if (type !== 'database-service' || former === undefined || current === undefined) continue;
    const refusal = `The database service ${name} cannot go back to`;
    if (former.founderId !== current.founderId)
      return Promise.reject(new DomainError('conflict', `${refusal} its lost nodes.`));
    // Without its writer role, the first node would serve its own data, although the other node may have newer data.
    if (former.address === null && current.address !== null) {
      const hint = 'Remove its standby instead.';
      return Promise.reject(new DomainError('conflict', `${refusal} the time before it had an address.`, { hint }));
    }
  }
  return Promise.resolve();
}
