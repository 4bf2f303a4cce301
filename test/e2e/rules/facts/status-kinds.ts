import { readFileSync } from 'node:fs';
import { KINDS } from '#libs/kinds';
import { API_DOCUMENT_FILE, resolveSchema, type Schema } from '../support/api-fields.js';
import { DATABASE_NODES, SITES, STORE_NODES, type Truth } from './faults.js';

export interface Listed {
  readonly id: string;
  readonly name: string;
  readonly site?: string;
  readonly spec: { readonly port?: number | null; readonly address?: string | null };
  readonly status: {
    readonly state?: string;
    readonly availability?: { readonly state: string; readonly cause?: string | null };
    readonly backup?: { readonly state?: string } | null;
  };
}

/** Where the views show whether the objects of a kind work. */
export interface StatusKind {
  /** The command that lists them in a table with the column STATE. */
  readonly command?: string;
  /** Whether an object serves its clients. Undefined for one whose clients the faults do not describe. */
  readonly works: (object: Listed, truth: Truth) => boolean | undefined;
  /** The series that is 1 while the object works, 0 while it is down, and absent otherwise. */
  readonly series?: (name: string) => string;
  /** The part of /health that is down exactly while one of these objects is. */
  readonly part?: string;
  /** The code of the alarm that is an outage exactly while the object is down. */
  readonly outage?: string;
}

const databaseOfSite = ({ site = '' }: Listed, truth: Truth): boolean => truth.databaseWorks(SITES[site]!.database!);
const mail = (_object: Listed, truth: Truth): boolean => truth.mailWorks;
const SITES_ADDRESS = '198.51.100.81';

export const STATUS_KINDS: Readonly<Record<string, StatusKind>> = {
  site: {
    command: 'sites list',
    works: ({ name }, truth) => (name in SITES ? truth.listCauses(name).length === 0 : undefined),
    series: (name) => `site_up{site="${name}"}`,
    part: 'sites',
  },
  store: {
    command: 'stores list',
    // Without an app server, a store has no clients.
    works: ({ name }, truth) => (name in STORE_NODES && truth.hasAppServer ? truth.storeWorks(name) : undefined),
    series: (name) => `store_up{store="${name}"}`,
    part: 'storage',
    outage: 'store-state',
  },
  'database-service': {
    command: 'databases services list',
    works: ({ name }, truth) => (name in DATABASE_NODES ? truth.databaseWorks(name) : undefined),
    series: (name) => `database_service_up{database_service="${name}"}`,
    part: 'databases',
    outage: 'database-service',
  },
  database: { command: 'databases list', works: databaseOfSite },
  'database-user': { command: 'databases users list', works: databaseOfSite },
  'mail-service': {
    command: 'mail services list',
    works: mail,
    series: () => 'mail_service_up',
    part: 'mail',
    outage: 'mail-service',
  },
  'mail-domain': { works: mail },
  mailbox: { command: 'mail mailboxes list', works: mail },
  'mail-forwarder': { works: mail },
  'dns-service': { works: (_object, truth) => truth.isBalanced('dns'), part: 'dns' },
  'dns-zone': { command: 'dns list', works: (_object, truth) => truth.hasAppServer && !truth.isBroken('dns') },
  'upload-account': { works: (_object, truth) => truth.hasAppServer },
  'virtual-service': {
    command: 'services list',
    works: ({ spec }, truth) =>
      spec.address === SITES_ADDRESS && spec.port === 80 ? truth.isBalanced('nginx') : undefined,
    series: (name) => `service_up{service="${name}"}`,
    part: 'services',
  },
};

const NO_HEALTH = 'Its status describes its configuration or its use, and not whether it works.';
const OUTSIDE = 'Its status is about a server outside the cluster, and has one source.';

/** The kinds that have a status which no fault of a node decides. */
export const OTHER_STATUSES: Readonly<Record<string, string>> = {
  address: NO_HEALTH,
  policy: NO_HEALTH,
  account: NO_HEALTH,
  'sms-block-list': NO_HEALTH,
  'sms-keyword': NO_HEALTH,
  'sms-route': NO_HEALTH,
  'cron-job': 'Its status is its last run.',
  'address-provider': OUTSIDE,
  'certificate-authority': OUTSIDE,
  'trusted-proxy': OUTSIDE,
  'sms-monitor': OUTSIDE,
  'service-domain': 'Its status is that of its certificate.',
  'redundancy-group': 'Its status lists writer roles, which one function judges for all views.',
  'sms-pair': 'Its status lists writer roles, which one function judges for all views.',
};

type Responses = Record<string, { content: Record<string, { schema: Schema }> }>;

/** Lists the types of the kinds whose lists have a status in the OpenAPI document. */
export function listKindsWithStatus(): string[] {
  const { paths } = JSON.parse(readFileSync(API_DOCUMENT_FILE, 'utf8')) as {
    paths: Record<string, { get: { responses: Responses } }>;
  };
  return KINDS.flatMap(({ type, path }) => {
    if (path === null) return [];
    const page = resolveSchema(paths[path]!.get.responses['200']!.content['application/json']!.schema);
    return resolveSchema(page.properties!['items']!.items!).properties?.['status'] === undefined ? [] : type;
  });
}
