import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import type { ImportedService } from '#libs/adopt';
import { Transactor } from '../../platform/database/transactor.js';
import { shownShapeOf } from './api-shape.js';
import { Directors } from './directors.js';
import type { ImportedServiceView, ImportedState, ImportSummaryView, ImportView } from './import.dto.js';
import { type ImportEntity, ImportedServiceEntity } from './import.entity.js';
import type { FoundImport } from './imports.service.js';
import { EncryptedServices } from './encrypted-services.js';
import { type IndexedReport, indexReport, compareWithDirector } from './director-comparison.js';
import { type FindHolder, readKeyHolders } from './key-holders.js';

const stateOf = ({ virtualServiceId, isSkipped }: ImportedServiceEntity): ImportedState =>
  virtualServiceId !== null ? 'adopted' : isSkipped ? 'skipped' : 'shadow';

/** Builds the API view of imports, compared with the directors' current reports. */
@Injectable()
export class ImportViews {
  constructor(
    private readonly transactor: Transactor,
    private readonly directors: Directors,
    private readonly encrypted: EncryptedServices,
  ) {}

  async summaries(imports: readonly ImportEntity[]): Promise<ImportSummaryView[]> {
    const rows = await this.transactor.reader.find(ImportedServiceEntity, {
      select: { importId: true, position: true, isSkipped: true, virtualServiceId: true },
      where: { importId: In(imports.map(({ id }) => id)) },
    });
    return imports.map(({ id, revision, createdAt, updatedAt, source, directorId, notTaken }) => {
      const states = rows.filter(({ importId }) => importId === id).map(stateOf);
      const count = (state: ImportedState): number => states.filter((one) => one === state).length;
      const counts = { shadow: count('shadow'), adopted: count('adopted'), skipped: count('skipped') };
      return {
        id,
        revision,
        createdAt,
        updatedAt,
        source,
        directorId,
        counts: { ...counts, notTaken: notTaken.length },
      };
    });
  }

  async found({ stored, rows }: FoundImport): Promise<ImportView> {
    return this.importView(stored, rows, (await this.directors.list()).map(indexReport));
  }

  async one(object: ImportEntity): Promise<ImportView> {
    const where = { importId: object.id };
    const rows = await this.transactor.reader.find(ImportedServiceEntity, { where, order: { position: 'ASC' } });
    return this.found({ stored: object, rows, revision: object.revision });
  }

  private async importView(
    { id, revision, createdAt, updatedAt, source, directorId, foundAddresses, notTaken }: ImportEntity,
    rows: readonly ImportedServiceEntity[],
    reports: readonly IndexedReport[],
  ): Promise<ImportView> {
    const compared = reports.filter(({ director }) => directorId === null || director.id === directorId);
    const findHolder = await readKeyHolders(this.transactor.reader);
    return {
      id,
      revision,
      createdAt,
      updatedAt,
      source,
      directorId,
      addresses: foundAddresses.map((one) => ({ ...one, source: { ...one.source } })),
      services: await Promise.all(rows.map((row) => this.serviceView(row, compared, findHolder))),
      notTaken: notTaken.map((one) => ({ ...one })),
    };
  }

  private async serviceView(
    row: ImportedServiceEntity,
    reports: readonly IndexedReport[],
    findHolder: FindHolder,
  ): Promise<ImportedServiceView> {
    const service: ImportedService = await this.encrypted.decrypt(row);
    const holder = row.virtualServiceId === null ? findHolder(service.key) : undefined;
    const shadows = holder === undefined ? reports.map((report) => compareWithDirector(service, report)) : [];
    return {
      number: row.position,
      name: row.name,
      key: row.serviceKey,
      state: stateOf(row),
      spec: shownShapeOf(service),
      source: { ...service.source },
      remarks: [...service.remarks],
      virtualServiceId: row.virtualServiceId,
      takenBy: holder === undefined ? null : { id: holder.id, name: holder.name },
      shadows: shadows.map((shadow) => ({ ...shadow, steps: shadow.steps?.map((step) => ({ ...step })) ?? null })),
    };
  }
}
