import { KINDS } from '#libs/kinds';
import type { ApiClient } from '../../harness/api-client.js';

/** Something that a PATCH route changes. */
export interface Subject {
  /** The kind's type, or another short name. */
  readonly name: string;
  /** The path of the PATCH route below /api/v1. */
  readonly route: string;
  /** The kind of the document that `export` writes it to. */
  readonly exportedAs: string | null;
  /** Whether its changes are revisions, which can be undone. */
  readonly hasHistory: boolean;
  /** The sample object to change. By default, the first of the list. */
  readonly sample?: string | undefined;
}

const OTHER_ROUTES: Readonly<Record<string, string>> = {
  'director-settings': '/director-settings',
  'real-server': '/virtual-services/{id}/real-servers/{serverId}',
  'sms-settings': '/sms/settings',
  redundancy: '/redundancy',
};

const SAMPLES: Readonly<Record<string, string>> = {
  address: '198.51.100.83',
  policy: 'full',
  'virtual-service': 'full',
  'real-server': 'full/198.51.100.27:5060',
  'service-domain': 'adminer',
  store: 'spare',
  'database-service': 'main',
  plan: 'small',
  account: 'acme',
  site: 'blog',
  'sms-link': 'provider',
  'sms-group': 'owners',
};

const unrecorded = (name: string, route: string, exportedAs: string | null, sample?: string): Subject => ({
  name,
  route,
  exportedAs,
  hasHistory: false,
  sample,
});

export const SUBJECTS: readonly Subject[] = [
  ...KINDS.map(({ type, path }) => ({
    name: type,
    route: OTHER_ROUTES[type] ?? `${path?.replace('/api/v1', '')}/{id}`,
    exportedAs: type === 'real-server' ? 'virtual-service' : type,
    hasHistory: true,
    sample: SAMPLES[type],
  })),
  {
    name: 'settings of one director',
    route: '/nodes/{id}/director-settings',
    exportedAs: 'director-settings',
    hasHistory: true,
    sample: 'director-1',
  },
  unrecorded('webhook', '/webhooks/{id}', 'webhook'),
  unrecorded('user', '/users/{id}', 'user', 'anna'),
  unrecorded('node', '/nodes/{id}', null, 'spare-2'),
  unrecorded('user sources', '/user-sources', null),
  unrecorded('manager', '/manager', null),
  unrecorded('change control', '/change-control', null),
  unrecorded('notification', '/alarms/notification', null),
];

/** The PATCH routes that change no lasting setting. */
export const ROUTES_WITHOUT_SUBJECT: Readonly<Record<string, string>> = {
  '/drains/{id}': 'A drain is a running operation, with one field.',
  '/account-imports/{id}': 'It corrects the plan of an import that has not run yet.',
  '/nodes/{id}/maintenance': 'It prolongs a maintenance that is under way.',
  '/redundancy-groups/{id}/with-address-swap': 'It has the body and the effect of /redundancy-groups/{id}.',
};

/** Fills in the ids of a route. `sample` has a name for each, with slashes between them. */
export async function locateSample(admin: ApiClient, route: string, sample?: string): Promise<string> {
  let path = route;
  for (const name of sample?.split('/') ?? [undefined]) {
    const list = path.split('/{')[0]!;
    if (list === path) break;
    const { items } = (await admin.get(list)).body as { items: { id: string; name: string }[] };
    const object = items.find((item) => name === undefined || item.name === name);
    if (object === undefined) throw new Error(`${list} has no sample object ${name ?? ''}. Add one to cluster.yaml.`);
    path = path.replace(/\{\w+\}/, object.id);
  }
  return path;
}
