import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { fieldWords, inFieldWords, inPanelWords, withHint } from './advice.js';

/** Hints that only programs receive, or that concern requests which no page of the panel makes. */
const FOR_PROGRAMS = /nodeIds|this template with POST|since=<id>|sslrootcert|`init`|sftp -P/;

describe(inPanelWords.name, () => {
  it.each([
    [
      'Add it with POST /api/v1/addresses first, or send "createAddress": true.',
      'Add it under Load balancing › Addresses first, or let it be added with the service.',
    ],
    ['Send the request again with confirm=node-4 if you want that.', 'Type node-4 if you want that.'],
    [
      'If this is intended, send it again with confirmBlastRadius=true. PATCH /api/v1/change-control sets the limits.',
      'If this is intended, confirm it. Settings has the limits.',
    ],
    ['GET the object again, then repeat your change.', 'Reload the page, then repeat your change.'],
    ['Choose another default with PUT /api/v1/policies/default first.', 'Choose another default under Policies first.'],
    ['Choose another address.', 'Choose another address.'],
  ])('%s', (hint, words) => {
    expect(inPanelWords(hint)).toBe(words);
  });

  it('rewrites every API request and parameter in the hints of the manager', () => {
    const manager = fileURLToPath(new URL('../../../manager/src', import.meta.url));
    const files = readdirSync(manager, { recursive: true, encoding: 'utf8' }).filter((name) =>
      /(?<!spec)\.ts$/.test(name),
    );
    const hints = files.flatMap((name) =>
      Array.from(
        readFileSync(join(manager, name), 'utf8').matchAll(/hint\b[^'`\n]*(['`])(.*?[^\\])\1/gi),
        ([, , text = '']) => text.replaceAll(/\$\{[^}]*\}/g, '1'),
      ),
    );
    expect(hints.length).toBeGreaterThan(50);
    const raw = hints
      .filter((hint) => !FOR_PROGRAMS.test(hint))
      .map(inPanelWords)
      .filter((hint) => /\/api\/v1|=true|": true|=auto|\b(GET|POST|PUT|PATCH) |If-Match|the request/.test(hint));
    expect(raw).toEqual([]);
  });
});

describe(fieldWords.name, () => {
  it.each([
    ['/spec/port', 'Port'],
    ['#/body/realServers/0/spec/weight', 'Real servers 1 › Weight'],
    ['/spec/health/checks/1/target', 'Health › Checks 2 › Target'],
  ])('%s is %s', (pointer, words) => {
    expect(fieldWords(pointer)).toBe(words);
    expect(inFieldWords(`${pointer} is missing`)).toBe(`${words} is missing`);
  });

  it.each([
    ['#/body/spec/networks', '“Allowed networks”'],
    ['/spec/networks/1', 'Entry 2 of “Allowed networks”'],
    ['/spec/senders/1', 'Senders 2'],
  ])('%s is %s where the form has labels', (pointer, words) => {
    expect(fieldWords(pointer, new Map([['/spec/networks', 'Allowed networks']]))).toBe(words);
  });

  it('leaves other words alone', () => {
    expect(inFieldWords('10.0.0.1/24 is taken by /shop')).toBe('10.0.0.1/24 is taken by /shop');
  });
});

describe(withHint.name, () => {
  it.each([
    ['is too old', 'Update it.', 'is too old. Update it.'],
    ['It is too old.', 'Update it.', 'It is too old. Update it.'],
    ['is too old', undefined, 'is too old'],
  ])('%s, %s', (message, hint, words) => {
    expect(withHint(message, hint)).toBe(words);
  });
});
