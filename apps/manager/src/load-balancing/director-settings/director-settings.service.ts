import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import { type EntityManager, IsNull } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { newId } from '../../platform/common/new-id.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { DirectorSettingsView, PatchDirectorSettings } from './director-settings.dto.js';
import { DirectorSettingsEntity } from './director-settings.entity.js';
import { readSettings, readTimeouts } from './read-settings.js';
import { settingsOf } from '../../fleet/machine-documents/settings-layers.js';
import { changedLayer, withKernelTimeouts } from './settings-change.js';
import { settingsFaults } from './settings-rules.js';

const ONE_FOR_ALL = {
  message: 'must be the same for all directors',
  ...advise`Change it in the settings of all directors ${actions.call('directorSettings.patch')}.`,
};

/** Manages the cluster-wide director settings and the overrides of individual directors. */
@Injectable()
export class DirectorSettingsService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly machines: MachineRepository,
    private readonly clock: Clock,
  ) {}

  /** Reads the overrides of one director, or the cluster-wide settings for null. Unsaved settings have revision 0. */
  async get(machineId: string | null, tx: EntityManager = this.transactor.reader): Promise<DirectorSettingsEntity> {
    const found = await this.find(tx, machineId);
    if (found !== null) return found;
    if (machineId !== null) await this.assertDirector(machineId, tx);
    const now = this.clock.now();
    const empty = { id: newId(now), machineId, settings: {}, revision: 0, createdAt: now, updatedAt: now };
    return tx.create(DirectorSettingsEntity, empty);
  }

  async view(row: DirectorSettingsEntity): Promise<DirectorSettingsView> {
    const { id, revision, createdAt, updatedAt, machineId, settings } = row;
    const { reader } = this.transactor;
    const said = settingsOf(machineId ?? '', await readSettings(reader));
    const effective = withKernelTimeouts(said, await readTimeouts(reader, machineId));
    return {
      id,
      revision,
      createdAt,
      updatedAt,
      nodeId: machineId,
      spec: settings,
      status: { effective },
    };
  }

  patch(
    actor: Actor,
    machineId: string | null,
    input: PatchDirectorSettings,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Promise<ChangeResult<DirectorSettingsEntity>> {
    return this.changes.apply(this.modification(actor, machineId, input, precondition, terms));
  }

  modification(
    actor: Actor,
    machineId: string | null,
    { spec }: PatchDirectorSettings,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<DirectorSettingsEntity> {
    return {
      actor,
      ...terms,
      action: 'director-settings.update',
      title: machineId === null ? 'Change the settings of all directors' : 'Change the settings of a director',
      work: async (tx) => {
        for (const field of ['failover', 'isBalancingStopped'] as const)
          if (machineId !== null && spec[field] !== undefined)
            throw invalidInput([{ pointer: `/spec/${field}`, ...ONE_FOR_ALL }]);
        const row = await this.get(machineId, tx);
        assertMatches(precondition, row.revision);
        const before = { ...row.settings };
        row.settings = changedLayer(row.settings, spec);
        const layers = { cluster: row.settings, machines: new Map() };
        const faults = settingsFaults(settingsOf('', layers));
        if (faults.length > 0) throw invalidInput(faults);
        const isEqual = JSON.stringify(before) === JSON.stringify(row.settings);
        const object = isEqual && row.revision > 0 ? row : await tx.save(row);
        const name = machineId === null ? 'cluster' : (await this.machines.get(machineId, tx)).name;
        const subject = { type: 'director-settings', id: row.id, name };
        return { subject, before, after: { ...object.settings }, object };
      },
    };
  }

  private find(tx: EntityManager, machineId: string | null): Promise<DirectorSettingsEntity | null> {
    return tx.findOneBy(DirectorSettingsEntity, { machineId: machineId ?? IsNull() });
  }

  private async assertDirector(machineId: string, tx: EntityManager): Promise<void> {
    const machine = await this.machines.get(machineId, tx);
    if (machine.roles.includes('director')) return;
    throw new DomainError('not-found', `${machine.name} is not a director, so it has no director settings.`, {
      hint: 'Give the node the director role first.',
    });
  }
}
