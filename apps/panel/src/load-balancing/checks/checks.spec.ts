import { describe, expect, it } from 'vitest';
import { buildCheck, toCheckDraft, isValidCheck, NO_CHECK, withoutSecrets } from './checks.js';

describe('buildCheck', () => {
  it('returns null when no check is selected', () => expect(buildCheck(NO_CHECK)).toBeNull());

  it('returns the entered values, with times in milliseconds', () => {
    const draft = { ...NO_CHECK, kind: 'http', intervalSeconds: '0.5', fields: { target: '/up', send: 'x' } } as const;
    expect(buildCheck(draft)).toEqual({
      kind: 'http',
      port: null,
      intervalMs: 500,
      timeoutMs: 1000,
      rise: 2,
      fall: 3,
      target: '/up',
    });
  });

  it('keeps the options, and leaves out fields that were emptied', () => {
    const check = { kind: 'http', name: 'front', method: 'HEAD', target: '/a', host: 'a.example', port: 81 } as const;
    const draft = toCheckDraft(check);
    expect(buildCheck({ ...draft, fields: { target: '/b' } })).toMatchObject({
      kind: 'http',
      name: 'front',
      method: 'HEAD',
      target: '/b',
      host: undefined,
      port: 81,
    });
    expect(buildCheck({ ...draft, kind: 'icmp' })).not.toHaveProperty('method');
    expect(buildCheck({ ...draft, kind: 'icmp' })).toHaveProperty('name', 'front');
    expect(buildCheck({ ...draft, fields: {} })).toHaveProperty('target', undefined);
  });

  it('keeps the options that another kind has too, so that an inverted check stays inverted', () => {
    const options = { inverse: true, method: 'POST' as const, statuses: [{ from: 401, to: 401 }] };
    const draft = toCheckDraft({ kind: 'https', expect: 'error', tls: { verify: true }, ...options });
    expect(buildCheck({ ...draft, kind: 'http' })).toMatchObject({ expect: 'error', ...options });
    expect(buildCheck({ ...draft, kind: 'http' })).not.toHaveProperty('tls');
    expect(buildCheck({ ...draft, kind: 'tcp' })).toMatchObject({ expect: 'error', inverse: true });
    expect(buildCheck({ ...draft, kind: 'sip' })).not.toHaveProperty('statuses');
  });
});

describe('toCheckDraft', () => {
  it.each([
    [{ requireReply: false }, { expect: 'pong' }, true],
    [{ requireReply: true, send: 'ping' }, {}, false],
    [{ requireReply: false, send: 'ping' }, { expect: 'pong' }, false],
    [{ requireReply: true }, {}, true],
  ])('lets the need for a UDP reply follow the texts, unless %o was chosen on purpose', (stored, fields, sent) => {
    const draft = toCheckDraft({ kind: 'udp', send: '', expect: null, ...stored });
    expect(buildCheck(draft)).toHaveProperty('requireReply', stored.requireReply);
    expect(buildCheck({ ...draft, fields })).toHaveProperty('requireReply', sent);
  });

  it('shows line breaks as escapes, which become line breaks again', () => {
    const draft = toCheckDraft({ kind: 'tcp', send: 'GET a\\n\r\n' });
    expect(draft.fields.send).toBe(String.raw`GET a\\n\r\n`);
    expect(buildCheck(draft)).toHaveProperty('send', 'GET a\\n\r\n');
  });
});

describe('withoutSecrets', () => {
  it('leaves no password and no key in a draft', () => {
    const draft = toCheckDraft({ kind: 'mysql', username: 'probe', password: 'hush', tls: { key: 'hush' } });
    expect(JSON.stringify(withoutSecrets(draft))).toContain('probe');
    expect(JSON.stringify(withoutSecrets(draft))).not.toContain('hush');
  });
});

describe('isValidCheck', () => {
  it('refuses values that are not numbers', () => {
    expect(isValidCheck({ ...NO_CHECK, kind: 'tcp' })).toBe(true);
    expect(isValidCheck({ ...NO_CHECK, kind: 'tcp', fall: '0' })).toBe(false);
    expect(isValidCheck({ ...NO_CHECK, kind: 'tcp', port: '8o' })).toBe(false);
  });
});
