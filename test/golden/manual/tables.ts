import { z } from 'zod';
import { ERROR_CATALOGUE, type ErrorCode } from '#libs/errors';
import { EXIT_MEANINGS } from '../../../apps/cli/src/exit-codes.js';
import { ROLE_SCOPES, SCOPES, USER_ROLES } from '../../../apps/manager/src/platform/actor/scopes.js';
import { problemText } from '../../../apps/manager/src/platform/pages/problem-texts.js';
import { type Runbook, RUNBOOKS } from '../../../apps/manager/src/records/alarms/runbooks.js';
import { escapeMarkdown } from '../../../apps/manual/src/reference/escape-markdown.js';
import { agentFields } from '../../../libs/config/src/agent.js';
import { managerFields } from '../../../libs/config/src/manager.js';

type Row = readonly (string | number)[];
type Setting = readonly [name: string, schema: z.ZodType];

const toCode = (text: string): string => `\`${text}\``;

/** A command between quotes or backticks, or the name of a setting. */
const CODE_IN_MESSAGE = /("(?:directorate|apt|cat)\b[^"]*"|`[^`]+`|DIRECTORATE_\w+)/;

/** Converts one of the manager's messages. */
const toMarkdown = (message: string): string =>
  message
    .split(CODE_IN_MESSAGE)
    .map((part, index) => (index % 2 === 0 ? escapeMarkdown(part) : toCode(part.replaceAll(/^["`]|["`]$/g, ''))))
    .join('');

/** The cells are Markdown. */
function writeTable(heads: Row, rows: readonly Row[]): string {
  const lines = [heads, heads.map(() => '-'), ...rows];
  return lines.map((cells) => `| ${cells.map((cell) => String(cell).replaceAll(/(?<!\\)\|/g, '\\|')).join(' | ')} |`).join('\n');
}

/** A setting whose default is not a plain value describes it in `ifUnset`. */
function describeDefault(schema: z.ZodType): string | number {
  const { success: isOptional } = schema.safeParse(undefined);
  const isDefaulted = schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault;
  const value: unknown = isDefaulted ? schema.def.defaultValue : undefined;
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return toCode(value);
  const ifUnset = schema.meta()?.['ifUnset'];
  if (typeof ifUnset === 'string') return ifUnset;
  return isOptional ? 'none' : 'required';
}

function writeSettings(settings: readonly Setting[]): string {
  const rows = settings.map(([name, schema]) => {
    if (schema.description === undefined) throw new Error(`Give the setting ${name} a description in libs/config.`);
    return [toCode(name), schema.description, describeDefault(schema)];
  });
  return writeTable(['Variable', 'Meaning', 'Default'], rows);
}

function describeError(code: ErrorCode): Row {
  const { meaning, remedy } = problemText(code);
  return [toCode(code), ERROR_CATALOGUE[code].status, toMarkdown(`${meaning} ${remedy}`)];
}

function writeRunbook([code, { meaning, effect, steps }]: [string, Runbook]): string {
  const list = steps.map((step, index) => `${index + 1}. ${toMarkdown(step)}`).join('\n');
  return [`## ${toCode(code)}`, toMarkdown(meaning), `**Effect:** ${toMarkdown(effect)}`, list].join('\n\n');
}

const agentSettings: readonly Setting[] = Object.entries(agentFields.shape);
const isForBackups = ([name]: Setting): boolean => name.startsWith('DIRECTORATE_AGENT_BACKUP_');

/** The manual's tables and lists that come from the code, by the names in their markers. */
export const TABLES: Readonly<Record<string, () => string>> = {
  'manager-settings': () => writeSettings(Object.entries(managerFields.shape)),
  'agent-settings': () => writeSettings(agentSettings.filter((setting) => !isForBackups(setting))),
  'backup-settings': () => writeSettings(agentSettings.filter(isForBackups)),
  'exit-statuses': () => writeTable(['Status', 'Meaning'], EXIT_MEANINGS),
  'error-codes': () =>
    writeTable(
      ['Code', 'HTTP status', 'Meaning and remedy'],
      (Object.keys(ERROR_CATALOGUE) as ErrorCode[]).toSorted().map(describeError),
    ),
  runbooks: () => Object.entries(RUNBOOKS).sort(([a], [b]) => (a < b ? -1 : 1)).map(writeRunbook).join('\n\n'),
  scopes: () =>
    writeTable(
      ['Scope', ...USER_ROLES.map(toCode)],
      SCOPES.map((scope) => [toCode(scope), ...USER_ROLES.map((role) => (ROLE_SCOPES[role].includes(scope) ? 'yes' : ''))]),
    ),
};
