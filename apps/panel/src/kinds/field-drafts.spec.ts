import { describe, expect, it } from 'vitest';
import { defineKind } from '#libs/kinds';
import { draftOf, specOf } from './field-drafts.js';

const kind = defineKind({
  type: 'account',
  noun: 'account',
  plural: 'accounts',
  path: '/accounts',
  scope: 'sites',
  fields: {
    home: { type: 'text', label: 'Home', help: '', example: 'html' },
    quota: { type: 'integer', label: 'Quota', help: '', min: 0, max: 9, default: 5 },
    stores: { type: 'reference', label: 'Stores', help: '', kind: 'store', isList: true },
    password: { type: 'secret', label: 'Password', help: '', minLength: 8, maxLength: 20 },
    enabled: { type: 'boolean', label: 'Enabled', help: '', default: true, flags: { on: ['', ''], off: ['', ''] } },
  },
});

describe('the default form', () => {
  it('sends an unedited object as it is, without its secret', () => {
    const spec = { home: 'www', quota: 0, stores: ['a', 'b'], enabled: false };
    expect(specOf(kind, draftOf(kind, { ...spec, password: null }))).toEqual(spec);
  });

  it('lets the manager choose an emptied automatic value only for a new object', () => {
    const automatic = { fields: { quota: { ...kind.fields.quota, automatic: 'A share.' } } };
    expect([specOf(automatic, { quota: '' }, true), specOf(automatic, { quota: '' })]).toEqual([{}, { quota: 5 }]);
  });

  it('uses the default for an emptied input, and keeps the spaces of a secret', () => {
    const draft = { ...draftOf(kind, null), home: ' www ', quota: '', password: ' a secret ' };
    expect(specOf(kind, draft)).toEqual({ home: 'www', quota: 5, stores: [], password: ' a secret ', enabled: true });
  });
});
