import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { hashPassword, matchesPasswordHash } from '#libs/uploads';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { NewObject, ObjectPatch } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { generationOf, readLastGenerations, recordGeneration } from '../model/mailbox-generations.js';
import { lacksGenerations } from '../model/outdated-agents.js';
import type { Mailbox } from '../model/site-mail.js';
import type { Actor } from '../../platform/actor/actor.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import type { FormerObject } from '../../sites/objects/site-objects.js';
import { assertNotRaised, capLimits, chooseOwnersLimits, readOwnersMost } from './mailbox-limits.js';
import { MailStatuses } from './mail-statuses.js';
import { type MailAddressStatusView, mailboxApi } from './mail-objects.dto.js';
import { NamedByAddress } from './named-by-address.js';
import { readForeignHash } from './password-hashes.js';

/** Manages the mailboxes of sites. */
@Injectable()
export class Mailboxes extends NamedByAddress<Mailbox> {
  /** The new rows whose address has had a mailbox before. */
  private readonly reused = new WeakSet<Mailbox>();

  constructor(
    services: KindServices,
    private readonly cipher: SecretCipher,
    private readonly statuses: MailStatuses,
    private readonly reports: Reports,
  ) {
    super(services, mailboxApi);
  }

  override hint(mailbox: Mailbox): string | null {
    if (!this.reused.has(mailbox)) return null;
    return `${mailbox.name} has existed before, and starts empty. To get the former messages and contacts back, set its generation to ${generationOf(mailbox) - 1}.`;
  }

  override views(rows: readonly Mailbox[]): Promise<object[]> {
    return super.views(
      rows.map((row) =>
        Object.assign(new SiteObjectEntity(), row, { spec: { ...row.spec, generation: generationOf(row) } }),
      ),
    );
  }

  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<Mailbox> {
    const change = super.modification(actor, id, input, precondition, terms);
    if (actor.scopes.has('sites:write')) return change;
    const work: typeof change.work = async (tx) => {
      assertNotRaised(input.spec ?? {}, (await this.lock(tx, actor, id, precondition)).spec);
      return change.work(tx);
    };
    return { ...change, work };
  }

  /** An operator may have lowered the limits since the backup was made. */
  override async addAgain(tx: EntityManager, actor: Actor, former: FormerObject): Promise<void> {
    const { siteId, name, spec } = former;
    const limits = actor.scopes.has('sites:write') ? {} : capLimits(spec, await readOwnersMost(tx, siteId, name));
    await super.addAgain(tx, actor, { ...former, spec: { ...spec, ...limits } });
  }

  protected override async limitOwnersInput(
    tx: EntityManager,
    _actor: Actor,
    input: NewObject,
    siteId: string,
  ): Promise<NewObject> {
    const limits = chooseOwnersLimits(input.spec, await readOwnersMost(tx, siteId, input.name));
    return { ...input, spec: { ...input.spec, ...limits } };
  }

  /** An unchanged password keeps its hash, so that repeating `apply` ends no session. */
  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<Mailbox['spec']>,
    present: Mailbox | null,
    row: Mailbox,
  ): Promise<Mailbox['spec']> {
    const { password, ...others } = written;
    const hash = present && (await this.cipher.decrypt(present.spec.password.slice(SEALED.length)));
    const isSame =
      hash && password && (readForeignHash(password) === hash || (await matchesPasswordHash(password, hash)));
    const spec = await super.completeSpec(tx, isSame ? others : written, present, row);
    return { ...spec, generation: await this.chooseGeneration(tx, row, spec.generation, present) };
  }

  private async chooseGeneration(
    tx: EntityManager,
    row: Mailbox,
    wanted: number | null,
    present: Mailbox | null,
  ): Promise<number> {
    if (present !== null && [null, generationOf(present)].includes(wanted)) return generationOf(present);
    const last = (await readLastGenerations(tx, row.siteId, [row.name]))(row.name);
    const generation = wanted ?? last + 1;
    // An export can name any generation of an address that is new to this cluster.
    if (last > 0 && generation > last + 1)
      throw invalidInput([{ pointer: '/spec/generation', message: `must not be greater than ${last + 1}` }]);
    if (generation > 1) await this.assertNodesKnowGenerations(row.name);
    if (wanted === null && last > 0) this.reused.add(row);
    await recordGeneration(tx, row, generation);
    return generation;
  }

  private async assertNodesKnowGenerations(address: string): Promise<void> {
    const outdated = (await this.reports.readAll()).find(
      (node) => node.roles.includes('app-server') && lacksGenerations(node),
    );
    if (outdated === undefined) return;
    throw new DomainError(
      'conflict',
      `The agent on ${outdated.name} is too old to keep the former mail of ${address} apart.`,
      {
        hint: 'Update that agent, or set the generation 1 to get the former messages and contacts.',
        forOwner: `The former mail of ${address} cannot be kept apart yet. ${ASK_PROVIDER}`,
      },
    );
  }

  protected override async hashSecret(_field: string, password: string): Promise<string> {
    return readForeignHash(password) ?? hashPassword(password);
  }

  protected override readStatuses(rows: readonly Mailbox[]): Promise<(row: Mailbox) => MailAddressStatusView> {
    return this.statuses.readOfAddresses(rows);
  }
}
