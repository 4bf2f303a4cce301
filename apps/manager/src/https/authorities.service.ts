import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { KindObjects } from '../changes/kinds/kind-objects.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { AcmeAccount } from './acme-account.js';
import { authorityApi } from './authority.dto.js';
import { AuthorityEntity, type AuthoritySpec } from './authority.js';
import { AuthoritySessions } from './authority-sessions.js';

/** Manages the ACME certificate authorities. */
@Injectable()
export class Authorities extends KindObjects<AuthorityEntity, Partial<AuthoritySpec>> {
  constructor(
    services: KindServices,
    private readonly account: AcmeAccount,
    private readonly sessions: AuthoritySessions,
  ) {
    super(services, authorityApi, { entity: AuthorityEntity, lock: 'hosting' });
  }

  override async views(rows: readonly AuthorityEntity[]): Promise<object[]> {
    const views = await super.views(rows);
    return rows.map((row, index) => ({ ...views[index], status: this.sessions.statusOf(row) }));
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<AuthoritySpec>,
    present: AuthorityEntity | null,
    row: AuthorityEntity,
  ): Promise<AuthoritySpec> {
    const spec = await super.completeSpec(tx, written, present, row);
    if (spec.eabKeyId !== '' && spec.eabHmacKey === '')
      throw invalidInput([{ pointer: '/spec/eabHmacKey', message: 'is missing: an EAB key ID needs its HMAC key' }]);
    if (spec.eabKeyId === '' && typeof written.eabHmacKey === 'string')
      throw invalidInput([{ pointer: '/spec/eabKeyId', message: 'is missing: an EAB HMAC key needs its key ID' }]);
    await this.account.ensureKey(tx);
    return spec.eabKeyId === '' ? { ...spec, eabHmacKey: '' } : spec;
  }
}
