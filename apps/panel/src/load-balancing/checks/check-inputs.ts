import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import type { ValueInput, ValueInputs } from '../../ui/dialogs/value-fields.js';
import { HEADERS, LINES, STATUS_RANGES } from './check-notations.js';

export type CheckKind = Schemas['HealthCheckSpec']['kind'];

const t = texts.rareSettings.check;

const text = (words: { label: string }, usual = ''): ValueInput => ({ ...words, type: 'text', usual });
const choice = (words: { label: string }, ...values: string[]): ValueInput => ({
  ...words,
  type: 'choice',
  options: values.map((value) => [value, value]),
});
const security = (other: 'implicit' | 'starttls'): ValueInput => ({
  ...t.security,
  type: 'choice',
  options: (['none', other] as const).map((value) => [value, texts.checks.securities[value]]),
});
const statuses = (usual: string): ValueInput => ({ ...t.statuses, type: 'text', usual, notation: STATUS_RANGES });

const inverse: ValueInput = { ...t.inverse, type: 'switch' };
const password: ValueInput = { ...t.password, type: 'password' };
const transport = choice(t.transport, 'udp', 'tcp');
const login = { username: text(t.username), password };
const sql = { security: security('starttls'), database: text(t.database), query: text(t.query) };
const http: ValueInputs = {
  inverse,
  method: choice(t.method, 'GET', 'HEAD', 'POST', 'PUT', 'OPTIONS'),
  headers: { ...t.headers, type: 'lines', notation: HEADERS },
  body: { ...t.body, type: 'lines' },
  statuses: statuses('200-399'),
  redirects: { ...t.redirects, type: 'number', min: 1, max: 10 },
};

/** The fields without which a kind of check cannot be saved. */
export const REQUIRED_INPUTS: Partial<Record<CheckKind, ValueInputs>> = {
  radius: { secret: { ...t.secret, type: 'password' }, ...login },
  smpp: { systemId: text(t.systemId), password },
  program: { argv: { ...t.argv, type: 'lines', notation: LINES } },
  file: { file: text(t.file) },
};

const KIND_OPTIONS: Readonly<Record<CheckKind, ValueInputs>> = {
  tcp: { inverse, security: security('implicit') },
  udp: {
    inverse,
    requireReply: {
      ...t.requireReply,
      type: 'choice',
      options: [
        [null, t.replies.automatic],
        [true, t.replies.yes],
        [false, t.replies.no],
      ],
    },
  },
  icmp: {},
  http,
  https: http,
  smtp: { helloName: text(t.helloName, 'directorate.invalid') },
  imap: login,
  pop3: login,
  ftp: login,
  dns: {
    transport,
    queryType: choice(t.queryType, 'NS', 'A', 'AAAA', 'MX', 'SOA', 'TXT', 'CNAME', 'SRV', 'PTR'),
    expectRecord: text(t.expectRecord),
  },
  ldap: { bindDn: text(t.bindDn), password, baseDn: text(t.baseDn), filter: text(t.filter, '(objectClass=*)') },
  mysql: sql,
  postgresql: sql,
  redis: {
    role: {
      ...t.role,
      type: 'choice',
      options: [[null, t.anyRole], ...Object.entries({ master: 'master', slave: 'slave' })],
    },
    security: security('implicit'),
  },
  radius: { accept: { ...t.accept, type: 'choice', options: Object.entries(t.accepts) } },
  sip: { transport, uri: text(t.uri), statuses: statuses('200-299') },
  smpp: { systemType: text(t.systemType), security: security('implicit') },
  program: { user: text(t.user, 'nobody') },
  file: { inverse },
};

const TLS: ValueInput = {
  type: 'group',
  inputs: {
    verify: { ...t.verify, type: 'switch' },
    serverName: text(t.serverName),
    ca: { ...t.ca, type: 'lines' },
    certificate: { ...t.certificate, type: 'lines' },
    key: { ...t.key, type: 'lines' },
  },
};

const COMMON: ValueInputs = {
  name: text(t.name, 'check'),
  jitterPercent: { ...t.jitterPercent, type: 'number', min: 0, max: 50, usual: 10 },
  sourceAddress: text(t.sourceAddress),
  path: { ...t.path, type: 'choice', options: Object.entries(t.paths) },
};

/** The names of the options that mean the same in both kinds. */
export const listSharedOptions = (one: CheckKind, other: CheckKind): string[] => [
  ...Object.keys(KIND_OPTIONS[one]).filter((name) => KIND_OPTIONS[one][name] === KIND_OPTIONS[other][name]),
  ...Object.keys(COMMON),
];

/** The inputs of a check that few users need. */
export const listOptionInputs = (kind: CheckKind, usesTls: boolean): ValueInputs => ({
  ...KIND_OPTIONS[kind],
  ...(usesTls && { tls: TLS }),
  ...COMMON,
});
