import { describe, expect, it } from 'vitest';
import { draftOf, isFitTransport, transportOf } from './transport-draft.js';

describe(transportOf.name, () => {
  it('returns the original settings, and sends a secret only if one was entered', () => {
    const transport = {
      kind: 'http' as const,
      url: 'https://sms.example/',
      method: 'POST' as const,
      body: '{"to":"{to}"}',
      window: 10,
      headers: [{ name: 'Authorization', value: 'Bearer {secret}' }],
      idPointer: null,
      secret: null,
      answer: {
        stateField: '/status',
        statePattern: null,
        idPattern: null,
        accepted: ['0'],
        retry: [],
        refused: ['6', '7'],
      },
      receipts: {
        idField: 'id',
        stateField: 'state',
        delivered: ['1'],
        failed: ['not sent', '2'],
        expired: [],
        errorField: 'code',
        replyFromField: 'from',
        replyToField: '',
        replyTextField: 'text',
        replyPartFields: ['ref', 'total', 'part'],
      },
    };
    const { secret: _hidden, ...shown } = transport;
    expect(transportOf(draftOf(transport))).toEqual(shown);
    expect(transportOf({ ...draftOf(transport), secret: 'hush' })).toEqual({ ...shown, secret: 'hush' });
  });

  it('parses one header per line, including values that contain colons', () => {
    const draft = {
      ...draftOf(undefined),
      kind: 'http' as const,
      headers: 'X-Url: https://a.example\n\nAccept:text/plain',
    };
    expect(transportOf(draft)).toMatchObject({
      headers: [
        { name: 'X-Url', value: 'https://a.example' },
        { name: 'Accept', value: 'text/plain' },
      ],
    });
  });

  it('is invalid until the required fields of its kind are filled in', () => {
    const draft = draftOf(undefined);
    expect(isFitTransport(draft)).toBe(false);
    expect(isFitTransport({ ...draft, host: 'smsc.example', systemId: 'me' })).toBe(true);
    expect(isFitTransport({ ...draft, kind: 'loopback' })).toBe(true);
  });
});
