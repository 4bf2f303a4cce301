import { describe, expect, it } from 'vitest';
import { readDocuments } from './document.js';
import { DocumentsRefused } from './faults.js';

describe(readDocuments.name, () => {
  it('reads merge keys', () => {
    const text =
      'kind: virtual-service\nname: shop\nspec:\n  <<: &web { protocol: tcp, port: 80 }\n  address: 192.0.2.80\n';
    expect(readDocuments([{ name: 'a.yaml', text }])[0]?.body).toEqual({
      name: 'shop',
      spec: { protocol: 'tcp', port: 80, address: '192.0.2.80' },
    });
  });

  it('accepts every kind of line ending', () => {
    const text = 'kind: policy\rname: west\r---\r\nkind: policy\nname: east\n';
    expect(readDocuments([{ name: 'a.yaml', text }]).map(({ identity }) => identity)).toEqual(['west', 'east']);
  });

  it('names a no-break space as the cause of a syntax error', () => {
    const read = () => readDocuments([{ name: 'a.yaml', text: 'kind:\u00A0policy\nname: west\n' }]);
    expect(read).toThrow(expect.objectContaining({ lines: [expect.stringContaining('no-break space')] }));
  });

  it('refuses damaged characters in values, but not in comments', () => {
    const faultsOf = (text: string): readonly string[] => {
      try {
        readDocuments([{ name: 'a.yaml', text }]);
      } catch (error) {
        if (error instanceof DocumentsRefused) return error.lines;
        throw error;
      }
      return [];
    };
    expect(faultsOf('kind: policy\nname: K\uFFFDln\n')).toEqual([
      'a.yaml:2: "K\uFFFDln" has a character that was read in the wrong encoding (Save the file as UTF-8, or name its encoding with --encoding.)',
    ]);
    expect(faultsOf('# K\uFFFDln\nkind: policy\nname: west\n')).toEqual([]);
  });
});

describe('YAML that is too large to expand', () => {
  const refusalOf = (text: string): readonly string[] => {
    try {
      readDocuments([{ name: 'a.yaml', text }]);
    } catch (error) {
      if (error instanceof DocumentsRefused) return error.lines;
      throw error;
    }
    return [];
  };
  const lines = (count: number, line: (index: number) => string): string =>
    Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
  const bomb = (first: string, wrap: (aliases: string) => string): string =>
    `a0: &a0 ${first}\n${lines(9, (level) => `a${level + 1}: &a${level + 1} ${wrap(`*a${level}, `.repeat(9))}`)}`;
  const EXPANDS = /^a\.yaml:\d+: the aliases up to here expand to more than 16 MiB/;
  const DEEP = /^a\.yaml:\d+: the YAML is nested more than 64 levels deep/;

  it.each([
    ['nested aliases', bomb('[x]', (aliases) => `[${aliases}]`), EXPANDS],
    ['nested aliases of an empty list', bomb('[]', (aliases) => `[${aliases}]`), EXPANDS],
    ['nested merge keys', bomb('{ x: 1 }', (aliases) => `{ <<: [${aliases}] }`), EXPANDS],
    ['a long text repeated', `a: &a ${'x'.repeat(100_000)}\nb: [${'*a, '.repeat(500)}]`, EXPANDS],
    ['very many aliases', `a: &a 1\nb: [${'*a, '.repeat(20_001)}]`, /^a\.yaml:2: .* more than 20000 aliases/],
    ['an alias inside its own anchor', 'kind: policy\nname: a\nspec: &a { b: *a }', /^a\.yaml:3: .*\*a is inside/],
    ['an alias without an anchor', 'kind: policy\nname: *west', /^a\.yaml:2: .*\*west has no anchor/],
    ['a merge of a number', 'a: &a 1\nb: { <<: *a }', /^a\.yaml:1: Merge sources must be maps/],
    ['20,000 brackets', `${'['.repeat(20_000)}${']'.repeat(20_000)}`, DEEP],
    ['20,000 dashes', `${'- '.repeat(20_000)}x\n- y`, DEEP],
    ['65 levels', lines(65, (level) => `${' '.repeat(level)}a:`), DEEP],
    ['levels added by aliases', `a0: &a0 []\n${lines(70, (n) => `a${n + 1}: &a${n + 1} [*a${n}]`)}`, DEEP],
  ])('is refused in one line: %s', (_, text, message) => {
    expect(refusalOf(text)).toEqual([expect.stringMatching(message)]);
  });

  it('does not include one anchor that thousands of objects share', () => {
    const others = lines(3000, (index) => `- { kind: policy, name: p${index}, spec: { <<: *usual } }`);
    const text = `- { kind: policy, name: first, spec: &usual { scheduler: rr } }\n${others}`;
    expect(readDocuments([{ name: 'a.yaml', text }])[3000]?.body).toEqual({ name: 'p2999', spec: { scheduler: 'rr' } });
  });
});
