import type { Schemas } from '#libs/api-client/browser';
import { type CheckKind, listSharedOptions } from './check-inputs.js';
import { ESCAPED } from './check-notations.js';

export type Check = Schemas['HealthCheckSpec'];

export const CHECK_KINDS = [
  'tcp', 'http', 'https', 'icmp', 'udp', 'dns', 'smtp', 'imap', 'pop3', 'ftp', 'ldap', 'mysql', 'postgresql', 'redis', 'sip',
  'radius', 'smpp', 'program', 'file',
] as const satisfies readonly CheckKind[]; // prettier-ignore

/** The main fields of each check kind, by their API names. The others are in `check-inputs.ts`. */
export const KIND_FIELDS: Readonly<Record<CheckKind, readonly CheckField[]>> = {
  tcp: ['send', 'expect'],
  http: ['target', 'host', 'expect'],
  https: ['target', 'host', 'expect'],
  icmp: [],
  udp: ['send', 'expect'],
  dns: ['queryName'],
  smtp: ['security'],
  imap: ['security'],
  pop3: ['security'],
  ftp: ['security'],
  ldap: ['security'],
  mysql: ['username', 'password'],
  postgresql: ['username', 'password'],
  redis: ['username', 'password'],
  sip: [],
  radius: [],
  smpp: [],
  program: [],
  file: ['expect'],
};
export type CheckField = 'target' | 'host' | 'expect' | 'send' | 'queryName' | 'security' | 'username' | 'password';

/** The form state of a health check. Every value is the text that the user typed. */
export interface CheckDraft {
  readonly kind: CheckKind | 'none';
  readonly port: string;
  readonly intervalSeconds: string;
  readonly timeoutSeconds: string;
  readonly rise: string;
  readonly fall: string;
  readonly fields: Partial<Readonly<Record<CheckField, string>>>;
  /** The check being edited, with the values of all other fields. Null for a new check. */
  readonly base: Check | null;
}

export const NO_CHECK: CheckDraft = {
  kind: 'none',
  port: '',
  intervalSeconds: '2',
  timeoutSeconds: '1',
  rise: '2',
  fall: '3',
  fields: {},
  base: null,
};

const seconds = (milliseconds: number | undefined, otherwise: string): string =>
  milliseconds === undefined ? otherwise : String(milliseconds / 1000);

export function toCheckDraft(check: Check): CheckDraft {
  const { kind } = check;
  const values = check as unknown as Readonly<Record<string, unknown>>;
  const fields = Object.fromEntries(
    KIND_FIELDS[kind].flatMap((field) =>
      typeof values[field] === 'string'
        ? [[field, field === 'send' ? ESCAPED.format(values[field]) : values[field]]]
        : [],
    ),
  );
  return {
    kind,
    port: check.port === null || check.port === undefined ? '' : String(check.port),
    intervalSeconds: seconds(check.intervalMs, NO_CHECK.intervalSeconds),
    timeoutSeconds: seconds(check.timeoutMs, NO_CHECK.timeoutSeconds),
    rise: String(check.rise ?? NO_CHECK.rise),
    fall: String(check.fall ?? NO_CHECK.fall),
    fields,
    base: withAutomaticReply(check),
  };
}

const hasText = (...texts: unknown[]): boolean => texts.some((text) => typeof text === 'string' && text !== '');

/**
 * By default, a UDP check needs a reply only if it sends or expects a text, but the manager stores that as true or false.
 * Shows such a value as the default again, so that it follows when the user adds or removes a text.
 */
function withAutomaticReply(check: Check): Check {
  const isAutomatic = check.kind === 'udp' && check.requireReply === hasText(check.send, check.expect);
  return isAutomatic ? { ...check, requireReply: null } : check;
}

/** The values besides the main fields. A check that gets another kind keeps those that both kinds have. */
export function readOptions({ kind, base }: CheckDraft): Readonly<Record<string, unknown>> {
  if (base === null || kind === 'none') return {};
  if (base.kind === kind) return base;
  const shared = listSharedOptions(base.kind, kind);
  return Object.fromEntries(Object.entries(base).filter(([name]) => shared.includes(name)));
}

/** Converts form state to a check, or to null for "no check". */
export function buildCheck(draft: CheckDraft): Check | null {
  const { kind, fields } = draft;
  if (kind === 'none') return null;
  const kept = readOptions(draft);
  // An emptied field is left out, so that it gets its default. For a secret, that keeps the stored value.
  const filled = Object.fromEntries(
    KIND_FIELDS[kind].map((field) => {
      const text = fields[field] ?? '';
      return [field, text === '' ? undefined : field === 'send' ? ESCAPED.parse(text) : text];
    }),
  );
  const tls = kept['tls'] as Readonly<Record<string, unknown>> | undefined;
  // The stored key must go with its certificate, and only an empty text removes it.
  const withoutKey = tls !== undefined &&
    'certificate' in tls &&
    tls['certificate'] === undefined && { tls: { ...tls, key: '' } };
  return {
    ...kept,
    kind,
    port: draft.port === '' ? null : Number(draft.port),
    intervalMs: milliseconds(draft.intervalSeconds),
    timeoutMs: milliseconds(draft.timeoutSeconds),
    rise: Number(draft.rise),
    fall: Number(draft.fall),
    ...filled,
    ...withoutKey,
    ...(kept['requireReply'] === null && { requireReply: hasText(fields.send, fields.expect) }),
  } as Check;
}

const milliseconds = (text: string): number => Math.round(Number(text) * 1000);

const isCount = (text: string): boolean => /^[1-9]\d{0,2}$/.test(text);
const isDuration = (text: string): boolean => Number(text) > 0;

/** Whether the draft is valid enough to be submitted. */
export const isValidCheck = ({ kind, rise, fall, intervalSeconds, timeoutSeconds, port }: CheckDraft): boolean =>
  kind === 'none' ||
  (isCount(rise) && isCount(fall) && isDuration(intervalSeconds) && isDuration(timeoutSeconds) && /^\d*$/.test(port));

/** For drafts that the browser stores. */
export function withoutSecrets({ fields: { password: _password, ...fields }, base, ...draft }: CheckDraft): CheckDraft {
  const json = JSON.stringify(base, (name, value: unknown) =>
    ['password', 'secret', 'key'].includes(name) ? undefined : value,
  );
  return { ...draft, fields, base: JSON.parse(json) as Check | null };
}
