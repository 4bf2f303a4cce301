import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { actions, advise } from '#libs/errors';
import { inCliWords, inDocumentWords, placeOf } from './cli-words.js';

const { call, repeat, repeatWith } = actions;
const ADD_ADDRESS = advise`Add it ${call('addresses.create')} first, or ${repeatWith('createAddress')}.`;
const CHECK = { spec: { health: { checks: [{ kind: 'tcp', port: 80 }] } } } as const;

describe(inCliWords.name, () => {
  it.each([
    [
      advise`${repeatWith('confirm', 'node-4')} if you want that.`,
      'Run the command again with --confirm node-4 if you want that.',
    ],
    [ADD_ADDRESS, 'Add it with `addresses add` first, or run the command again with --create-address.'],
    [advise`Confirm it ${call('confirmations.confirm', { id: '148' })}.`, 'Confirm it with `revisions confirm 148`.'],
    [advise`Wait. ${repeatWith('insistOnAddresses')}.`, 'Wait. Run the command again with --ignore-address-conflicts.'],
    [advise`Or ${repeatWith('thenDelete', false)}.`, 'Or run the command again without --then-delete.'],
    [
      advise`Add one ${call('virtualServices.patch', { fields: CHECK })}.`,
      'Add one with `services update --check tcp --check-port 80`.',
    ],
    [advise`Wait a moment, then ${repeat()}.`, 'Wait a moment, then run the same command again.'],
    [{ hint: 'Rename the file force=true.' }, 'Rename the file force=true.'],
  ])('words %#', (advice, words) => {
    expect(inCliWords(advice)).toBe(words);
  });
});

describe(inDocumentWords.name, () => {
  it('names fields as they are written in YAML documents', () => {
    expect(inDocumentWords(ADD_ADDRESS)).toBe('Add it with `addresses add` first, or write `createAddress: true`.');
  });

  it('names the option for a query parameter, which a document cannot hold', () => {
    expect(inDocumentWords(advise`${repeatWith('confirmBlastRadius')}.`)).toBe(
      'Run the command again with --confirm-blast-radius.',
    );
  });
});

describe(placeOf.name, () => {
  const add = new Command('add')
    .argument('<name>')
    .argument('<service>')
    .option('--method <name>')
    .option('--node <name>')
    .option('--check-port <port>')
    .option('--check-interval <ms>')
    .option('--tcp-fin-timeout <seconds>')
    .option('--upper-threshold <count>');

  it.each([
    ['/name', '<name>'],
    ['/spec/port', '<service>'],
    ['/spec/forwardingMethod', '--method'],
    ['/spec/upperThreshold', '--upper-threshold'],
    ['/spec/health/checks/0/port', '--check-port'],
    ['/spec/health/checks/0/intervalMs', '--check-interval'],
    ['/spec/timeouts/tcpFinSeconds', '--tcp-fin-timeout'],
    ['/spec/replica/nodeId', '--node'],
    ['/spec/colour', '/spec/colour'],
  ])('%s is %s', (pointer, place) => {
    expect(placeOf(pointer, add)).toBe(place);
  });
});
