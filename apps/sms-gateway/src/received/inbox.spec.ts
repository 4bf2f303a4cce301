import { describe, expect, it } from 'vitest';
import type { JoinedMessage, SmsKeyword, SmsSection } from '#libs/contracts';
import { TON } from '#libs/sms';
import type { IncomingMessage } from '../links/transport.js';
import type { Delivery } from '../spool/spool.js';
import { Inbox, type InboxOptions } from './inbox.js';

const keyword = (order: number, word: string, action: SmsKeyword['action']): SmsKeyword => ({
  id: `keyword-${order}`,
  name: `keyword-${order}`,
  order,
  word,
  numbers: [],
  action,
});

/** An inbox without a country. Its fake journal responds to each verb with the entry in `answers`. */
function openInbox(
  keywords = [keyword(1, 'stop', { kind: 'opt-out', text: 'Done.' })],
  answers?: Readonly<Record<string, object>>,
): { inbox: Inbox; requests: unknown[]; answered: string[] } {
  const requests: unknown[] = [];
  const answered: string[] = [];
  const section = { keywords, links: [], settings: { country: null, doubt: {} } } as unknown as SmsSection;
  const request = (verb: string, body: object): Promise<object> => {
    requests.push({ verb, ...body });
    return Promise.resolve(answers?.[verb] ?? {});
  };
  const inbox = new Inbox({
    journal: { request: request as InboxOptions['journal']['request'] },
    store: {
      storeDelivery: ((delivery: Delivery) =>
        request(delivery.verb, delivery)) as InboxOptions['store']['storeDelivery'],
    },
    dispatcher: {
      accept: ({ to }) => {
        answered.push(to);
        return Promise.resolve(null);
      },
    },
    now: () => ({ section }),
    complaints: { warn: () => undefined },
  });
  return { inbox, requests, answered };
}

const message = (from: string, text: string, part: IncomingMessage['part'] = null): IncomingMessage => ({
  from: { address: from, ton: TON.unknown },
  to: { address: '12345', ton: TON.unknown },
  octets: Buffer.from(text),
  dataCoding: 0,
  part,
});

const overdue = (...texts: (string | null)[]): { messages: JoinedMessage[] } => ({
  messages: [
    {
      id: 'text',
      envelope: { linkId: 'link', from: '447700900508', fromKind: 'international', to: '12345', toAsWritten: '12345' },
      parts: texts.map((text) => (text === null ? null : { dataCoding: 0, octets: btoa(text) })),
    },
  ],
});

describe(Inbox.name, () => {
  it('runs the catch-all keyword for a text without its first part, but never an opt-out or opt-in', async () => {
    const keywords = [
      keyword(1, 'stop', { kind: 'opt-out', text: '' }),
      keyword(2, '', { kind: 'opt-out', text: '' }),
      keyword(3, '', { kind: 'opt-in', text: '' }),
      keyword(4, '', { kind: 'post', url: 'https://shop.example/sms', secret: 'secret' }),
    ];
    const { inbox, requests } = openInbox(keywords, { 'take-overdue-texts': overdue(null, 'stop at nine') });
    await inbox.storeOverdue();
    expect(requests.at(-1)).toMatchObject({ message: { keywordId: 'keyword-4', tells: 'post', optOut: null } });
  });

  it.each([
    [false, 1],
    [true, 0],
  ])('replies to an overdue text only if it is new (known: %s)', async (isKnown, replies) => {
    const answers = { 'take-overdue-texts': overdue('STOP ', null), receive: { isKnown } };
    const { inbox, answered } = openInbox(undefined, answers);
    await inbox.storeOverdue();
    expect(answered).toHaveLength(replies);
  });

  it('replies to a short text whose request was repeated after a broken connection', async () => {
    const { inbox, answered } = openInbox(undefined, { receive: { isKnown: true } });
    await inbox.receive('link', message('+447700900508', 'STOP'));
    expect(answered).toHaveLength(1);
  });

  it('sends no keyword reply to an alphanumeric sender or a number of an unknown country', async () => {
    const { inbox, answered } = openInbox();
    for (const from of ['My Bank', '2025550123', '+447700900508']) await inbox.receive('link', message(from, 'STOP'));
    expect(answered).toEqual(['447700900508']);
  });
});
