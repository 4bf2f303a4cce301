import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

const ROOT = join(import.meta.dirname, '../..');

/** Parses the product's TypeScript files in some directories of the project. */
export const readSources = (directories: readonly string[], skipped: RegExp): ts.SourceFile[] =>
  directories
    .flatMap((directory) =>
      readdirSync(join(ROOT, directory), { recursive: true, encoding: 'utf8' }).map((name) => join(directory, name)),
    )
    .filter((path) => /(?<!spec)\.ts$/.test(path) && !skipped.test(path))
    .map((path) => ts.createSourceFile(path, readFileSync(join(ROOT, path), 'utf8'), ts.ScriptTarget.Latest, true));

export interface SourceText {
  readonly place: string;
  /** The text of a string literal. Each placeholder is replaced by 1. */
  readonly text: string;
}

/** Lists the string literals in a file, or in a part of one. */
export function findTexts(root: ts.Node): SourceText[] {
  const place = root.getSourceFile().fileName;
  const texts: SourceText[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) texts.push({ place, text: node.text });
    if (ts.isTemplateExpression(node))
      texts.push({ place, text: [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('1') });
    ts.forEachChild(node, visit);
  };
  visit(root);
  return texts;
}
