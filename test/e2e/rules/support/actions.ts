import { requireAccepted } from '../../harness/hosting-provider.js';
import type { SampleCluster } from './sample-cluster.js';

type Method = 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** `sample` names the object for each `{id}` in the route, such as `shop/web-1` for a service and a node. */
export type Request = readonly [route: `${Method} /${string}`, sample?: string | undefined, body?: Body];
type Body = object | ((findId: FindId) => Promise<object>);
type FindId = (list: string, name?: string) => Promise<string>;

/** A request that changes settings, other than the plain creation, patch or deletion of one object. */
export interface Action {
  readonly title: string;
  readonly before?: readonly Request[];
  readonly request: Request;
  /** Takes back an action that is no revision. */
  readonly opposite?: Request;
  /** The kind of document that the undo keeps, and names in its answer. */
  readonly keptKind?: string;
}

const SERVERS = '/virtual-services/{id}/real-servers';
const SERVER = { spec: { address: '198.51.100.29' } };
const FENCE = '/redundancy/fence-devices/{id}';
const FENCE_DEVICE = { kind: 'ipmi', host: '198.51.100.90', userName: 'admin', password: 'a device password' };
const site = (name: string) => ({ name, spec: { domains: [`${name}.example`], virtualIp: '198.51.100.81' } });
const twoServices = async (findId: FindId) => ({
  ids: [await findId('/virtual-services', 'shop'), await findId('/virtual-services', 'full')],
});

export const ACTIONS: readonly Action[] = [
  {
    title: 'a new name of the cluster',
    request: ['PUT /cluster', undefined, { name: 'other', spec: { topology: 'one-nic', quorumIp: '198.51.100.1' } }],
    opposite: ['PUT /cluster', undefined, { name: 'main', spec: { topology: 'one-nic', quorumIp: '198.51.100.1' } }],
  },
  { title: 'a new default policy', request: ['PUT /policies/default', undefined, { policy: 'web' }] },
  {
    title: 'a change of several services',
    request: [
      'POST /virtual-services/bulk',
      undefined,
      async (findId) => ({ ...(await twoServices(findId)), patch: { spec: { scheduler: 'lc' } } }),
    ],
  },
  {
    title: 'the deletion of several services',
    request: ['POST /virtual-services/bulk-delete', undefined, twoServices],
  },
  {
    title: 'services from a template, with a new address',
    request: [
      'POST /virtual-services/from-template',
      undefined,
      { name: 'resolver', template: 'dns', address: '198.51.100.84', createAddress: true, realServers: [SERVER] },
    ],
  },
  { title: 'a new real server', request: [`POST ${SERVERS}`, 'shop', SERVER] },
  { title: 'a new list of real servers', request: [`PUT ${SERVERS}`, 'shop', { realServers: [SERVER] }] },
  { title: 'the removal of a real server', request: [`DELETE ${SERVERS}/{serverId}`, 'shop/198.51.100.22:80'] },
  {
    title: 'a node in a service',
    request: ['PUT /virtual-services/{id}/nodes/{nodeId}', 'shop/web-1', { enabled: true }],
  },
  {
    title: 'a change set',
    request: [
      'POST /change-sets/apply',
      undefined,
      async (findId) => ({
        title: 'Several edits',
        items: [
          { action: 'create', resource: 'site', body: site('batch') },
          { action: 'delete', resource: 'virtual-service', id: await findId('/virtual-services', 'names') },
        ],
      }),
    ],
  },
  { title: 'several new sites', request: ['POST /sites/bulk', undefined, { sites: [site('one'), site('two')] }] },
  {
    title: 'the return of a deleted site',
    before: [['DELETE /sites/{id}', 'blog']],
    request: ['POST /sites/{id}/restore', 'blog', {}],
  },
  {
    title: 'the release of a domain',
    request: ['POST /sites/release-domain', undefined, { domain: 'www.blog.example' }],
  },
  {
    title: 'an order',
    keptKind: 'user',
    request: [
      'POST /account-orders',
      undefined,
      { name: 'ordered', plan: 'large', domain: 'ordered.example', password: 'a password of a customer' },
    ],
  },
  ...['suspended', 'terminated'].map((state): Action => ({
    title: `that an account is ${state}`,
    request: ['PATCH /accounts/{id}', 'acme', { spec: { state } }],
  })),
  {
    title: 'a maintenance',
    request: ['POST /nodes/{id}/maintenance', 'web-2', { reason: 'A new disk' }],
    opposite: ['DELETE /nodes/{id}/maintenance', 'web-2'],
  },
  {
    title: 'that failover is disabled',
    request: ['POST /redundancy/disable', undefined, { minutes: 30, reason: 'A new switch', includesVirtualIps: true }],
    opposite: ['POST /redundancy/enable', undefined, {}],
  },
  {
    title: 'a fence device',
    request: [`PUT ${FENCE}`, 'mail-1', FENCE_DEVICE],
    opposite: [`DELETE ${FENCE}`, 'mail-1'],
  },
];

const NO_SETTING = 'It runs something once, and changes no setting.';
const DATA = 'It changes data, which backups cover and the history does not.';
const FOR_GOOD = 'It deletes data for good, and says so before.';
const REAL_AGENTS = 'It needs reports or answers that the nodes of the sample cluster do not give.';

const withReason = (reason: string, routes: readonly string[]) => routes.map((route) => [route, reason] as const);

/** The routes that answer with an operation, and that `ACTIONS` does not try. */
export const UNTRIED_ACTIONS: ReadonlyMap<string, string> = new Map([
  ...withReason(NO_SETTING, [
    'POST /virtual-services/{id}/zero',
    `POST ${SERVERS}/{serverId}/probe`,
    'POST /check-trials',
    'POST /sites/{id}/purge-cache',
    'POST /sites/{id}/restart-php',
    'POST /sites/{id}/proof',
    'POST /cron-jobs/{id}/runs',
    'POST /cron-jobs/{id}/stop',
    'POST /node-tests',
    'POST /nodes/{id}/install-packages',
    'POST /commands',
    'POST /writer-roles/{id}/handover',
    'POST /writer-roles/{id}/drill',
    'POST /rolling-run',
    'POST /rolling-run/cancel',
    'POST /rolling-run/resume',
    'POST /databases/{id}/dump',
    'POST /databases/{id}/site-dumps',
    'POST /sites/{id}/backups',
    'POST /backup-destination/runs',
    'POST /backup-destination/verifications',
  ]),
  ...withReason(DATA, [
    'POST /databases/{id}/import',
    'POST /databases/{id}/site-dumps/import',
    'POST /sites/{id}/import',
    'POST /sites/{id}/import/cpanel',
    'POST /sites/{id}/import/mail',
    'POST /sites/{id}/import/imap',
    'POST /sites/{id}/wordpress',
    'POST /sites/{id}/backups/restore',
    'POST /sites/{id}/backups/undo',
    'POST /nodes/{id}/recovery',
  ]),
  ...withReason(FOR_GOOD, [
    'POST /sites/{id}/purge',
    'POST /sites/{id}/move/release',
    'POST /sites/{id}/stored-mail/erase',
    'POST /removed-databases/{id}/purge',
  ]),
  ...withReason(REAL_AGENTS, [
    'POST /nodes',
    'DELETE /nodes/{id}',
    'PUT /manager-pair',
    'DELETE /manager-pair',
    'POST /cluster/overlay/enable',
    'POST /cluster/overlay/disable',
    'PUT /backup-destination',
    'DELETE /backup-destination',
    'POST /redundancy-groups/with-address-swap',
    'POST /writer-roles/{id}/lock',
    'POST /writer-roles/{id}/unlock',
    'POST /writer-roles/{id}/tie',
    'POST /writer-roles/{id}/untie',
    'POST /imports/{id}/services/{number}/adopt',
    'POST /drains',
  ]),
  ...withReason('A key that has been published in DNS cannot be taken back.', [
    'POST /mail-services/{id}/dkim-rollover',
    'POST /mail-domains/{id}/dkim-rollover',
  ]),
  ...withReason('The other rules use it as their undo.', [
    'POST /revisions/{number}/undo',
    'POST /revisions/{number}/restore',
  ]),
  ['POST /change-sets/{id}/apply', 'It has the effect of POST /change-sets/apply.'],
  ['POST /sites/{id}/prove-domain', 'A proof is a fact and no setting.'],
]);

/** The routes whose id is not one of the list at the start of their path. */
const OTHER_LISTS: Readonly<Record<string, string>> = {
  [FENCE]: '/nodes',
  '/sites/{id}/restore': '/sites?state=archived',
};
const CALLS = { POST: 'post', PUT: 'put', PATCH: 'patch' } as const;

export async function send({ cluster: { admin } }: SampleCluster, [route, sample, body]: Request): Promise<void> {
  const findId: FindId = async (list, name) => {
    const { items } = (await admin.get(list)).body as { items: { id: string; name: string }[] };
    const found = items.find((item) => name === undefined || item.name === name);
    if (found === undefined) throw new Error(`${list} has no sample object ${name}.`);
    return found.id;
  };
  const [method, template] = route.split(' ') as [Method, string];
  const names = sample?.split('/') ?? [];
  let path = template;
  for (const parameter of template.match(/\{\w+\}/g) ?? []) {
    const list = parameter === '{nodeId}' ? '/nodes' : (OTHER_LISTS[template] ?? path.split('/{')[0]!);
    path = path.replace(parameter, await findId(list, names.shift()));
  }
  const content = typeof body === 'function' ? ((await body(findId)) as object) : (body ?? {});
  await requireAccepted(method === 'DELETE' ? admin.delete(path) : admin[CALLS[method]](path, content));
}
