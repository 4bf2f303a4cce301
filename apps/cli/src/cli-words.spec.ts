import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { inCliWords, inDocumentWords, placeOf } from './cli-words.js';

describe(inCliWords.name, () => {
  it.each([
    [
      'Send the request again with confirm=node-4 if you want that.',
      'Run the command again with --confirm node-4 if you want that.',
    ],
    [
      'Add it with POST /api/v1/addresses first, or send "createAddress": true.',
      'Add it with `addresses add` first, or give --create-address.',
    ],
    [
      'POST /api/v1/revisions/148/confirm keeps it; /undo takes it back at once.',
      '`revisions confirm 148` keeps it; `revisions undo 148` takes it back at once.',
    ],
    [
      'If this is intended, send it again with confirmBlastRadius=true.',
      'If this is intended, run the command again with --confirm-blast-radius.',
    ],
    ['Or add the node with its warnings (acceptWarnings).', 'Or add the node with its warnings (--accept-warnings).'],
    [
      'Add a check by PATCH, such as {"spec": {"health": {"checks": [{"kind":"tcp","port":80}]}}}.',
      'Add a check with `services update`, such as --check tcp --check-port 80.',
    ],
    [
      'Wait a moment, then send it again with the same key.',
      'Wait a moment, then run the command again with the same key.',
    ],
    ['Choose another address.', 'Choose another address.'],
  ])('%s', (hint, words) => {
    expect(inCliWords(hint)).toBe(words);
  });

  /** Requests that only the API can make, and hints that are shown only to browsers and programs. */
  const UNKNOWN = /change-control|sessions\/current/;

  it('has a command for each API request that the manager mentions in a hint', () => {
    const manager = fileURLToPath(new URL('../../manager/src', import.meta.url));
    const files = readdirSync(manager, { recursive: true, encoding: 'utf8' }).filter((name) =>
      /(?<!spec)\.ts$/.test(name),
    );
    const hints = files.flatMap((name) =>
      Array.from(
        readFileSync(join(manager, name), 'utf8').matchAll(/hint\b[^'`\n]*(['`])(.*?[^\\])\1/gi),
        ([, , text = '']) => text,
      ),
    );
    expect(hints.length).toBeGreaterThan(50);
    const raw = hints
      .map((hint) => inCliWords(hint.replaceAll(/\$\{[^}]*\}/g, '1')))
      .filter((hint) => /\/api\/v1|=true|": true/.test(hint) && !UNKNOWN.test(hint));
    expect(raw).toEqual([]);
  });
});

describe(inDocumentWords.name, () => {
  it('names fields as they are written in YAML documents', () => {
    const hint = 'Add it with POST /api/v1/addresses first, or send "createAddress": true.';
    expect(inDocumentWords(hint)).toBe('Add it with `addresses add` first, or write `createAddress: true`.');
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
