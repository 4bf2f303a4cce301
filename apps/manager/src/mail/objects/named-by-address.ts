import type { EntityManager } from 'typeorm';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { domainOf } from '#libs/mail';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { NewObject, ObjectPatch } from '../../changes/kinds/kind-bodies.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { SiteObjects } from '../../sites/objects/site-objects.js';
import type { Actor } from '../../platform/actor/actor.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';

/** Objects whose name is a mail address or a mail domain. The name cannot change, because messages are stored under it. */
export abstract class NamedByAddress<Row extends SiteObjectEntity> extends SiteObjects<Row> {
  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<Row> {
    const change = super.modification(actor, id, input, precondition, terms);
    const work: typeof change.work = async (tx) => {
      if (input.name !== undefined && input.name !== (await this.get(id, tx)).name)
        throw invalidInput([
          { pointer: '/name', message: `cannot be changed; add another ${this.api.kind.noun} instead` },
        ]);
      return change.work(tx);
    };
    return { ...change, work };
  }

  protected override async newRow(tx: EntityManager, actor: Actor, input: NewObject): Promise<Row> {
    const row = await super.newRow(tx, actor, input);
    await this.assertMayHaveDomain(tx, row.siteId, domainOf(input.name));
    return row;
  }

  protected async assertMayHaveDomain(tx: EntityManager, siteId: string, domain: string): Promise<void> {
    if (await tx.existsBy(SiteObjectEntity, { kind: 'mail-domain', siteId, name: domain })) return;
    throw new DomainError('conflict', `${domain} is not a mail domain of the site.`, {
      hint: 'An operator can add it on the page of the site, or with "directorate mail domains add".',
      forOwner: `${domain} is not a mail domain of the site. ${ASK_PROVIDER}`,
    });
  }
}
