import { escapeMarkdown } from './escape-markdown.js';

interface Operation {
  readonly tags: readonly string[];
  readonly summary: string;
  readonly security: readonly unknown[];
  readonly 'x-required-scopes'?: readonly string[];
}

export interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

const INTRODUCTION = `# API operations

These are the operations of the manager's [API](../cli.md#the-api), with the [scopes](../access.md#tokens) that each
requires. For their parameters, fields and limits, open the [API browser](/api/docs), or download the
[OpenAPI document](/api/openapi.json).`;

function describeScopes({ security, 'x-required-scopes': scopes = [] }: Operation): string {
  if (scopes.length > 0) return scopes.map((scope) => `\`${scope}\``).join(', ');
  return security.length === 0 ? 'no login' : 'any login';
}

/** A summary is plain text, except for names in backticks. */
const describePurpose = ({ summary }: Operation): string =>
  summary.replaceAll(/`[^`|]+`|[^`]+|`/g, (part) => (/^`.+`$/.test(part) ? part : escapeMarkdown(part)));

/** Lists the operations of the API in Markdown, in one table for each tag. */
export function describeOperations({ paths }: OpenApiDocument): string {
  const rows = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({
      tag: operation.tags.join(', '),
      text: `| \`${method.toUpperCase()} ${path}\` | ${describePurpose(operation)} | ${describeScopes(operation)} |`,
    })),
  );
  const tables = [...Map.groupBy(rows, ({ tag }) => tag)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([tag, group]) =>
      [`## ${tag}`, '', '| Operation | Purpose | Scopes |', '| - | - | - |', ...group.map(({ text }) => text)].join(
        '\n',
      ),
    );
  return [INTRODUCTION, ...tables].join('\n\n');
}
