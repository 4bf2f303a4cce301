import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { CLI_REWRITES } from '../../apps/cli/src/cli-words.js';
import { uncheckedHint } from '../../apps/manager/src/load-balancing/services/health/unchecked.js';
import { advice, PANEL_PHRASES } from '../../apps/panel/src/texts/en/advice.js';

const MANAGER = join(import.meta.dirname, '../../apps/manager/src');
/** Specs and the API's documentation, whose sentences never reach a client as hints. */
const WITHOUT_HINTS = /(spec|dto|problem-texts|openapi-document)\.ts$/;

/** Lists the string literals of a file that end with a full stop. Each placeholder is replaced by 1. */
function readSentences(path: string): string[] {
  const texts: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) texts.push(node.text);
    if (ts.isTemplateExpression(node))
      texts.push([node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('1'));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest));
  return texts.filter((text) => text.endsWith('.'));
}

const unchecked = { name: 'web', kind: 'mark', health: { checks: [], passive: null } };
const sentences = new Set([
  ...readdirSync(MANAGER, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !WITHOUT_HINTS.test(name))
    .flatMap((name) => readSentences(join(MANAGER, name)))
    .sort(),
  // The CLI reads the JSON in this hint's placeholder.
  uncheckedHint(unchecked as unknown as Parameters<typeof uncheckedHint>[0]) ?? '',
]);

/** Applies the rules in order, as the clients do, and records which of them had an effect. */
function rewriteAll(rules: typeof CLI_REWRITES): { listing: string; used: Set<RegExp> } {
  const used = new Set<RegExp>();
  const pairs = [...sentences].flatMap((sentence) => {
    let text = sentence;
    for (const [pattern, words] of rules) {
      const next = typeof words === 'string' ? text.replace(pattern, words) : text.replace(pattern, words);
      if (next !== text) used.add(pattern);
      text = next;
    }
    return text === sentence ? [] : `- ${sentence}\n+ ${text}\n`;
  });
  return { listing: pairs.join('\n'), used };
}

describe.each([
  { client: 'cli', rules: CLI_REWRITES, required: CLI_REWRITES },
  // The panel's other rules are generated from a table of routes.
  { client: 'panel', rules: advice.advice, required: PANEL_PHRASES },
])("the manager's hints in the $client", ({ client, rules, required }) => {
  const { listing, used } = rewriteAll(rules);

  it('leave no rule unused', () => {
    expect(required.map(([pattern]) => pattern).filter((pattern) => !used.has(pattern))).toEqual([]);
  });

  it('are rewritten as recorded', () => {
    const path = join(import.meta.dirname, `hints/${client}.txt`);
    if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(path, listing);
    expect(listing, 'If every hint is still rewritten, record the change with UPDATE_GOLDEN=1').toBe(
      readFileSync(path, 'utf8'),
    );
  });
});
