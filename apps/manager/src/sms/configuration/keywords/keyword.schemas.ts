import { smsKeyword, type SmsKeyword } from '#libs/contracts';
import { z } from 'zod';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../../changes/kinds/kind-api.js';
import { kindBodies } from '../../../changes/kinds/kind-bodies.js';
import { SmsRuleStatusView } from '../objects/hidden-rules.js';
import { hiddenSecret, webUrl, writtenSecret } from '../../../platform/schemas/written.js';

export type SmsKeywordSpec = Omit<SmsKeyword, 'id' | 'name'>;

const { order, word, numbers, action } = smsKeyword.shape;
const [answer, post, mail, optOut, optIn] = action.options.map((option) => z.strictObject({ ...option.shape })) as [
  ...(typeof action)['options'],
];

const known = {
  order: order.describe('The matching keyword with the lowest order applies. By default a new keyword comes last.'),
  word: word.describe('The first word of the text, in any letter case. Empty matches any text.'),
  numbers: numbers.describe('Your own numbers for which the keyword applies. Empty means all.'),
};
const mailTo = z.email('must be an e-mail address').max(254);

/** Omitted fields keep their values, or get their defaults in a new keyword. */
const writtenKeyword = z
  .strictObject({
    ...known,
    action: z.discriminatedUnion('kind', [
      answer,
      z.strictObject({ kind: post.shape.kind, url: webUrl, secret: writtenSecret(200, 8) }),
      z.strictObject({ kind: mail.shape.kind, to: mailTo }),
      optOut,
      optIn,
    ]),
  })
  .partial();
export type WrittenKeyword = z.input<typeof writtenKeyword>;

const shownKeyword = z.strictObject({
  ...known,
  action: z.discriminatedUnion('kind', [
    answer,
    z.strictObject({ kind: post.shape.kind, url: z.string(), secret: hiddenSecret }),
    mail,
    optOut,
    optIn,
  ]),
});
export type ShownKeyword = z.output<typeof shownKeyword>;

const kind = kindOf('sms-keyword');

export const keywordApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written: writtenKeyword, shown: shownKeyword, status: SmsRuleStatusView }),
  summaries: {
    list: 'Lists the keywords in the order in which they are matched.',
    get: 'Shows a keyword.',
    create: 'Adds a keyword, which sets the action for matching incoming messages.',
    patch: 'Changes a keyword.',
    remove: 'Deletes a keyword.',
  },
};
