import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { defineKind } from '#libs/kinds';
import { fieldFlags } from './field-flags.js';

const kind = defineKind({
  type: 'account',
  noun: 'account',
  plural: 'accounts',
  path: '/accounts',
  scope: 'sites',
  fields: {
    homeDirectory: { type: 'text', label: 'Home', help: 'The home.', example: 'html' },
    idleSeconds: {
      type: 'integer',
      label: 'Idle',
      help: 'The timeout.',
      unit: 'seconds',
      min: 1,
      max: 900,
      default: 60,
    },
    quotaMegabytes: { type: 'integer', label: 'Quota', help: 'The quota.', min: 0, max: 4096, nullMeans: 'unlimited' },
    access: { type: 'choice', label: 'Access', help: 'The access.', choices: ['read', 'write'], default: 'read' },
    stores: { type: 'reference', label: 'Stores', help: 'The stores.', kind: 'store', isList: true },
    password: {
      type: 'secret',
      label: 'Password',
      help: 'The password.',
      minLength: 8,
      maxLength: 20,
      isGenerated: true,
    },
    enabled: {
      type: 'boolean',
      label: 'Enabled',
      help: '',
      default: true,
      flags: { on: ['--enable', ''], off: ['--disable', ''] },
    },
  },
});

async function parse(verb: 'add' | 'update', line: string): Promise<{ spec: object; notes: string[] }> {
  const prompt = {
    isInteractive: false,
    secret: () => Promise.resolve('typed'),
    confirm: () => Promise.resolve(false),
  };
  const flags = fieldFlags(kind, prompt);
  const command = new Command().exitOverride().configureOutput({ writeErr: () => undefined });
  flags.declare(command, verb);
  const options = command.parse(line.split(' ').filter(Boolean), { from: 'user' }).opts();
  const notes: string[] = [];
  const noteOnSuccess = (text: string): void => void notes.push(text);
  const present = verb === 'add' ? null : {};
  return { spec: await flags.toSpec({ name: 'ada', options, present, noteOnSuccess }), notes };
}

describe('the flags of fields', () => {
  it.each([
    ['', {}],
    ['--home-directory www --idle 2m', { homeDirectory: 'www', idleSeconds: 120 }],
    ['--access write --stores a,b', { access: 'write', stores: ['a', 'b'] }],
    ['--quota 1.5G', { quotaMegabytes: 1536 }],
    ['--quota 1K', { quotaMegabytes: 1 }],
    ['--quota 0', { quotaMegabytes: 0 }],
    ['--quota unlimited', { quotaMegabytes: null }],
    ['--enable', { enabled: true }],
    ['--disable', { enabled: false }],
    ['--password', { password: 'typed' }],
  ])('set only what update "%s" names', async (line, spec) => {
    expect(await parse('update', line)).toEqual({ spec, notes: [] });
  });

  it.each([
    ['add', '', 'required option'],
    ['update', '--quota 2048', 'Add a unit'],
    ['update', '--quota 5G', 'from 0 to 4G'],
    ['update', '--access all', 'Allowed choices'],
    ['update', '--enable --disable', 'cannot be used with'],
  ] as const)('refuse %s "%s"', async (verb, line, error) => {
    await expect(parse(verb, line)).rejects.toThrow(error);
  });

  it('generate a secret for a new object, and show it once', async () => {
    const { spec, notes } = await parse('add', '--home-directory www');
    const password = String(Reflect.get(spec, 'password'));
    expect(password).toMatch(/^[\w-]{20}$/);
    expect(notes).toEqual([expect.stringContaining(password)]);
  });
});
