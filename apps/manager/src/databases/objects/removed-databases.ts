import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { ULID } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { assertNotStoppedByOperator } from '../../sites/core/granted-change.js';
import { findSite } from '../../sites/objects/owning-site.js';
import type { Actor } from '../../platform/actor/actor.js';
import { type GrantedThing, objectName } from '../../platform/actor/granted-object.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readClaims } from '../model/claims.js';
import { ServiceConditions } from '../status/service-conditions.js';
import type { RemovedDatabaseView } from './database.dto.js';

/** The data of databases that are no longer in the configuration. */
@Injectable()
export class RemovedDatabases implements GrantedThing {
  constructor(
    private readonly transactor: Transactor,
    private readonly conditions: ServiceConditions,
  ) {}

  /** Finds the site of the removed database in a request's path, so that the user's grants on that site apply. */
  async findObject({ params }: FastifyRequest): Promise<string | null> {
    const { id } = params as { readonly id: string };
    if (!ULID.test(id)) return null;
    const sql = 'SELECT site_id FROM database_claim WHERE id = $1';
    const [claim] = await rowsOf<{ site_id: string }>(this.transactor.reader, sql, [id]);
    return claim === undefined ? null : objectName('site', claim.site_id);
  }

  async list(siteText: string | undefined): Promise<RemovedDatabaseView[]> {
    const { reader } = this.transactor;
    const only = siteText === undefined ? undefined : await findSite(reader, siteText);
    if (only === null) throw invalidInput([{ pointer: '/query/site', message: `there is no site ${siteText}` }]);
    const claims = await readClaims(reader, 'database', only === undefined ? null : [only.id]);
    const services = await this.conditions.read();
    return claims
      .filter(({ objectId }) => objectId === null)
      .map(({ id, name, site, serviceId }) => {
        return { id, name, site, sizeBytes: services.get(serviceId ?? '')?.sizes.get(name) ?? null };
      });
  }

  /** Builds the change that deletes the data. It creates no revision, and cannot be undone. */
  purging(actor: Actor, id: string, confirm: string, terms: ChangeTerms): Change<{ readonly revision: number }> {
    return {
      actor,
      ...terms,
      action: 'database.purge',
      title: 'Purge a removed database',
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const claim = (await readClaims(tx, 'database')).find((one) => one.id === id && one.objectId === null);
        if (claim === undefined) throw new DomainError('not-found', `There is no removed database ${id}.`);
        const { name, site } = claim;
        const owner = await findSite(tx, claim.siteId);
        if (owner !== null) assertNotStoppedByOperator(actor, owner, 'purge its databases');
        if (confirm !== name) {
          throw new DomainError('confirmation-required', `The data of ${name} would be deleted permanently.`, {
            faults: [{ pointer: '/confirm', message: `must be ${name}` }],
          });
        }
        await tx.query('UPDATE database_claim SET purged_at = now() WHERE id = $1', [id]);
        const subject = { type: 'database', id, name: site === null ? name : `${site}/${name}` };
        return { subject, before: { name, site }, after: null, object: { revision: 0 } };
      },
    };
  }
}
