import type { Schemas } from '#libs/api-client';
import { megabytesText, sizeText } from './sizes.js';
import { cellText, indent, isObjectList, renderObjectList, safeText } from './table.js';

/** A label with its value. A row without a value is left out. */
export type Row = readonly [label: string, value: unknown];

type Availability = Schemas['SiteView']['status']['availability'];
type Fields = Readonly<Record<string, unknown>>;

/** These fields serve API clients and the agents. `-o wide` shows them. */
const INTERNAL_FIELDS = new Set(['revision', 'siteId', 'updatedAt', 'desiredRevision', 'observedRevision', 'fresh']);
const HEADING_WIDTH_MAX = 120;
const ACRONYMS = /\b(?:id|ip|url|php|dns|dnssec|dnskey|ds|nfs|tls|https?|ftps|cpu|ca|sms|smpp|api|tcp|udp)(?=s?\b)/g;
const UNITS: Readonly<Record<string, (count: number) => string>> = {
  Bytes: sizeText,
  Megabytes: megabytesText,
  Seconds: (count) => `${count} s`,
  Ms: (count) => `${count} ms`,
  Percent: (count) => `${count} %`,
};

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isEmpty = (value: unknown): boolean =>
  value === null ||
  value === undefined ||
  value === '' ||
  (typeof value === 'object' && Object.values(value).every(isEmpty));

function toLabel(field: string): string {
  const words = field
    .replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
    .replaceAll(ACRONYMS, (word) => word.toUpperCase());
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Turns `quotaMegabytes: 2048` into "Quota" and "2G". */
function toRow([field, value]: Row): Row {
  const [, name = '', unit = ''] = /^(.+)([A-Z][a-z]+)$/.exec(field) ?? [];
  const format = UNITS[unit];
  if (typeof value !== 'number' || format === undefined) return [toLabel(field), value];
  return [toLabel(name), name === 'quota' && value === 0 ? 'none' : format(value)];
}

const toRows = (fields: Fields): Row[] => Object.entries(fields).map(toRow);

/** Renders labels and values in two columns. Objects and lists of objects follow as indented sections. */
export function renderRows(rows: readonly Row[]): string {
  const filled = rows.filter(([, value]) => !isEmpty(value));
  const plain = filled.filter(([, value]) => !isFields(value) && !isObjectList(value));
  const width = Math.max(0, ...plain.map(([label]) => label.length));
  const lines = plain.map(([label, value]) => `${safeText(label).padEnd(width)}   ${cellText(value)}`);
  const sections = filled.flatMap(([label, value]) => {
    const body = isFields(value) ? renderRows(toRows(value)) : isObjectList(value) ? renderList(value) : null;
    return body === null ? [] : [`${safeText(label)}:\n${indent(body)}`];
  });
  return [lines.join('\n'), ...sections].filter((part) => part !== '').join('\n\n');
}

/** A long value, such as a key, would push the other columns of a table off the screen. */
function renderList(items: readonly unknown[]): string {
  const table = renderObjectList(items);
  if (table.indexOf('\n') <= HEADING_WIDTH_MAX) return table;
  return items
    .filter(isFields)
    .map((item) => renderRows(toRows(item)))
    .join('\n\n');
}

export const withReason = (state: string, reason: string): string => (reason === '' ? state : `${state}: ${reason}`);

/** The state for a table: what clients get if that is a problem, and otherwise the kind's own state, such as `degraded`. */
export function shownState(status: {
  readonly state: string;
  readonly availability?: { readonly state: string };
}): string {
  const { state = 'working' } = status.availability ?? {};
  return state === 'working' || state === 'off' ? status.state : state;
}

/** Says separately whether something works and whether it has a spare. */
export const listAvailability = ({ state, reason, spare, spareReason }: Availability): Row[] => [
  ['State', withReason(state, reason)],
  ['Spare', withReason(spare, spareReason)],
];

/** Summarises an object of the API: its name, its state with the reason, the rest of its status, and its settings. */
export function renderSummary(object: object): string {
  const { name, site, spec, status, ...others } = object as Fields;
  const { state, reason, availability, ...observed } = isFields(status) ? status : ({ status } as Fields);
  const rows = [observed, others]
    .flatMap((fields) => Object.entries(fields))
    .filter(([field]) => !INTERNAL_FIELDS.has(field))
    .map(toRow);
  const states: Row[] = isFields(availability)
    ? [...listAvailability(availability as Availability), ['Detail', reason]]
    : toRows({ state, reason });
  return renderRows([['Name', name], ['Site', site], ...states, ['Settings', spec], ...rows]);
}
