import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listFailedLogins } from './dovecot-accounts.js';
import { MessageTrace } from './postfix-output.js';

const NOW = new Date(2027, 0, 1, 0, 5);

function trace(text: string, log: readonly string[]) {
  const search = new MessageTrace(text, NOW);
  for (const line of log) search.noteQueueId(line);
  for (const line of log) search.collect(line);
  return search.list();
}

describe(MessageTrace.name, () => {
  const LOG = [
    'Dec 31 23:59:58 mail postfix/smtpd[1]: 4jyskg0LLdzKyGw: client=unknown[192.0.2.1]',
    'Dec 31 23:59:59 mail postfix/smtpd[1]: 4jyskg0LLdzKyAA: client=unknown[192.0.2.2]',
    'Jan  1 00:00:01 mail postfix/lmtp[2]: 4jyskg0LLdzKyGw: to=<Ada@shop.example>, status=sent',
    'Jan 01 00:00:02 mail postfix/smtpd[1]: NOQUEUE: reject: RCPT from unknown: 552 to=<ada@shop.example>',
  ];

  it('finds all lines of a message, and refusals, across the turn of the year', () => {
    const lines = trace('ada@shop', LOG);
    expect(lines.map(({ at, text }) => `${new Date(at).getFullYear()} ${text.slice(0, 22)}`)).toEqual([
      '2026 smtpd: 4jyskg0LLdzKyGw',
      '2027 lmtp: 4jyskg0LLdzKyGw:',
      '2027 smtpd: NOQUEUE: reject',
    ]);
  });

  it('returns only valid times from a log that a crash has garbled', async () => {
    const garbled = fc.tuple(fc.constantFrom(...LOG), fc.nat(20), fc.string({ maxLength: 2 }));
    const property = fc.property(garbled, ([line, at, junk]) => {
      const lines = trace('postfix', [line.slice(0, at) + junk + line.slice(at + junk.length)]);
      expect(lines.filter((one) => Number.isNaN(Date.parse(one.at)))).toEqual([]);
    });
    await fc.assert(property, { seed: 25, numRuns: 2000 });
  });
});

describe(listFailedLogins.name, () => {
  it.each([
    ['auth: Info: passwd-file(bob@blog.example/0a1b,192.0.2.4,<Sboc>): unknown user', ['192.0.2.4']],
    ['auth: Info: passwd-file(nobody/0a1b,192.0.2.4): unknown user', ['192.0.2.4']],
    ['auth(bob@blog.example/0a1b,192.0.2.4,sasl:plain)<Sboc>: Info: passwd-file: unknown user', ['192.0.2.4']],
    ['auth: Info: passwd-file(gone@shop.example): unknown user', []],
    ['lmtp(ada@shop.example)<1><x>: Info: msgid= auth(a/0a1b,192.0.2.9): unknown user', []],
  ])('reads %s', (line, addresses) => {
    expect(listFailedLogins(`Dec 28 23:20:45 ${line}\n`).map(({ address }) => address)).toEqual(addresses);
  });

  it('reads the name of the account, and the mark of the password', () => {
    const line =
      "Dec  8 23:20:45 auth(O'Brien@blog.example/0a1b,192.0.2.4,sasl:plain)<S>: Info: passwd-file: unknown user";
    expect(listFailedLogins(line)).toEqual([
      { address: '192.0.2.4', account: "o'brien@blog.example", passwordMark: '0a1b' },
    ]);
  });
});
