import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { OwnerConflict } from '#libs/errors';
import { DKIM_SELECTOR, findUnpublishedKey } from '#libs/mail';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { hideSecrets } from '../../changes/hide-secrets.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import {
  type ChangeDkimKeys,
  createEncryptedDkimKey,
  type DkimKey,
  type DkimKeys,
  provideHostKey,
  readHostKeys,
  writeHostKeys,
} from '../model/dkim-keys.js';
import type { MailServiceEntity } from '../model/mail-service.entity.js';
import type { DkimRollover } from './delivery.dto.js';
import { createPublicResolver } from './mail-resolver.js';

type Step = DkimRollover['step'];

export const ROLLOVER_HINTS: Readonly<Record<Step, string>> = {
  start:
    'Mail is signed with both keys. Unless the DNS zone is here, publish the new record. Finish the rollover in a week.',
  finish: 'Mail is signed only with the new key. Unless the DNS zone is here, delete the record of the former key.',
};

/** Replaces DKIM keys in two steps, so that every message has a signature whose key is published. */
@Injectable()
export class DkimRollovers {
  constructor(private readonly services: KindServices) {}

  /**
   * Asks the DNS for a step, which must not hold a lock. Returns a function that applies the step to the keys as
   * they are within the transaction.
   */
  async prepare(step: Step, domain: string, seen: DkimKeys | null): Promise<ChangeDkimKeys> {
    if (step === 'start')
      return async ({ dkimKey, nextDkimKey }) => ({
        dkimKey,
        nextDkimKey: nextDkimKey ?? (await this.createNextKey()),
      });
    const next = seen?.nextDkimKey;
    if (next === undefined) throw new OwnerConflict(`No rollover of the DKIM key of ${domain} is under way.`);
    const fault = await findUnpublishedKey(await createPublicResolver(this.services.transactor.reader), domain, next);
    if (fault !== null) throw new OwnerConflict(`Receivers could not verify the new key. ${fault}`);
    return ({ nextDkimKey }) => {
      if (nextDkimKey?.publicKey === next.publicKey) return { dkimKey: next };
      throw new OwnerConflict(`The DKIM keys of ${domain} have just been changed. Try again.`);
    };
  }

  async changeHostKeys(
    actor: Actor,
    service: MailServiceEntity,
    step: Step,
    terms: ChangeTerms,
  ): Promise<Change<MailServiceEntity>> {
    const { id, name, spec } = service;
    const advance = await this.prepare(step, spec.hostName, await readHostKeys(this.services.transactor.reader));
    return {
      actor,
      ...terms,
      action: 'mail-service.update',
      title: `Replace the DKIM key of ${spec.hostName}`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const before = await provideHostKey(tx, this.services);
        const after = await advance(before);
        await writeHostKeys(tx, after);
        const audited = { before: hideSecrets(before) as object, after: hideSecrets(after) as object };
        return { subject: { type: 'mail-service', id, name }, ...audited, object: service };
      },
    };
  }

  /** No selector is used twice, because resolvers can still have its former key. */
  private async createNextKey(): Promise<DkimKey> {
    const key = await createEncryptedDkimKey(this.services);
    const digest = createHash('sha256').update(key.publicKey).digest('hex');
    return { ...key, selector: `${DKIM_SELECTOR}-${digest.slice(0, 6)}` };
  }
}
