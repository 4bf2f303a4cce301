import { Injectable } from '@nestjs/common';
import { firstWord, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { KindObjects, toObjectView } from '../../../changes/kinds/kind-objects.js';
import { KindServices } from '../../../changes/kinds/kind-services.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { given } from '../../../platform/schemas/written.js';
import { HiddenRules, includesAll } from '../objects/hidden-rules.js';
import { nextOrder } from '../objects/next-order.js';
import { readSmsSettings } from '../settings/read-settings.js';
import { SmsKeywordEntity } from './keyword.entity.js';
import { keywordApi, type ShownKeyword, type SmsKeywordSpec, type WrittenKeyword } from './keyword.schemas.js';

type Action = SmsKeywordSpec['action'];

const HIDDEN = new HiddenRules<SmsKeywordSpec>({
  hides: (front, behind) =>
    (front.word === '' || firstWord(front.word) === firstWord(behind.word)) &&
    includesAll(front.numbers, behind.numbers),
  describe: (front, { name }) =>
    `The keyword ${front.name} comes first and matches all messages of ${name}, so ${name} has no effect. Give ${name} a lower order than ${front.name}, which has ${front.spec.order}.`,
});

/** Manages the keywords, which set the actions for incoming messages. */
@Injectable()
export class SmsKeywords extends KindObjects<SmsKeywordEntity, WrittenKeyword> {
  constructor(services: KindServices) {
    super(services, keywordApi, { entity: SmsKeywordEntity, lock: 'sms' });
  }

  override async views(rows: readonly SmsKeywordEntity[]): Promise<object[]> {
    const all = await this.readWhere(this.services.transactor.reader, 'true');
    return rows.map((row) => ({
      ...toObjectView(row),
      spec: showKeyword(row.spec),
      status: HIDDEN.describeStatus(row, all),
    }));
  }

  override async hint(row: SmsKeywordEntity): Promise<string | null> {
    return HIDDEN.describeChange(row, await this.readWhere(this.services.transactor.reader, 'true'));
  }

  protected override async completeSpec(
    tx: EntityManager,
    { action, numbers, ...written }: WrittenKeyword,
    present: SmsKeywordEntity | null,
  ): Promise<SmsKeywordSpec> {
    const before = present?.spec;
    const { country } = await readSmsSettings(tx);
    return {
      order: before?.order ?? (await nextOrder(tx, 'sms_keyword')),
      word: '',
      numbers: [],
      ...before,
      ...given(written),
      ...(numbers === undefined ? {} : { numbers: numbers.map((number) => readSender(number, country)) }),
      action: await this.action(action, before?.action),
    };
  }

  private async action(written: WrittenKeyword['action'], before: Action | undefined): Promise<Action> {
    if (written === undefined) {
      if (before !== undefined) return before;
      throw invalidInput([
        { pointer: '/spec/action', message: 'is missing: a keyword needs an action for matching messages' },
      ]);
    }
    if (written.kind !== 'post') return written;
    const { kind, url, secret } = written;
    if (typeof secret === 'string') return { kind, url, secret: await this.services.encryptSecret(secret) };
    if (before?.kind === 'post') return { kind, url, secret: before.secret };
    throw invalidInput([
      { pointer: '/spec/action/secret', message: 'is missing: the secret is needed to sign the posted messages' },
    ]);
  }
}

function showKeyword({ action, ...spec }: SmsKeywordSpec): ShownKeyword {
  return { ...spec, action: action.kind === 'post' ? { ...action, secret: null } : action };
}
