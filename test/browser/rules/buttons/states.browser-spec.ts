import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { requireAccepted } from '../../../e2e/harness/hosting-provider.js';
import { type User, WalkedCluster } from './support/walked-cluster.js';

const SITE = /^\/sites\//;
const SITE_OVERVIEW = /^\/sites(\/\$siteId)?$/;
const ACCOUNT = /^\/accounts|^\/sites\/\$siteId$/;

let cluster: WalkedCluster;

const sitePath = (): string => `/sites/${cluster.ids.site}`;
const setSiteState = async (user: User, state: string) =>
  (await cluster.logIn(user)).patch(sitePath(), { spec: { state } });
const setAccountState = (state: string) => cluster.admin.patch(`/accounts/${cluster.ids.account}`, { spec: { state } });
const restoreSite = () => cluster.admin.post(`${sitePath()}/restore`, {});

interface Scene {
  readonly name: string;
  readonly enter: () => Promise<{ status: number; text: string; body: unknown }>;
  readonly leave: Scene['enter'];
  readonly walks: readonly (readonly [User, RegExp])[];
}

const SCENES: readonly Scene[] = [
  {
    name: 'a site that an operator has suspended',
    enter: () => setSiteState('operator', 'suspended'),
    leave: () => setSiteState('operator', 'active'),
    walks: [
      ['grantee', SITE],
      ['operator', SITE],
    ],
  },
  {
    name: 'a site that its owner has suspended',
    enter: () => setSiteState('owner', 'suspended'),
    leave: () => setSiteState('owner', 'active'),
    walks: [['owner', SITE]],
  },
  {
    name: 'a suspended account',
    enter: () => setAccountState('suspended'),
    leave: () => setAccountState('active'),
    walks: [
      ['owner', /^\/sites/],
      ['operator', ACCOUNT],
    ],
  },
  {
    name: 'a site that its owner suspended before the account was suspended',
    enter: () => setSiteState('owner', 'suspended').then(() => setAccountState('suspended')),
    leave: () => setAccountState('active').then(() => setSiteState('owner', 'active')),
    walks: [['grantee', SITE_OVERVIEW]],
  },
  {
    name: 'a site that its owner has deleted',
    enter: async () => (await cluster.logIn('owner')).delete(sitePath()),
    leave: restoreSite,
    walks: [
      ['owner', SITE],
      ['operator', SITE],
    ],
  },
  {
    name: 'a terminated account',
    enter: () => setAccountState('terminated'),
    leave: () => setAccountState('active').then(restoreSite),
    walks: [
      ['grantee', SITE_OVERVIEW],
      ['operator', ACCOUNT],
    ],
  },
  {
    name: 'a node in maintenance',
    enter: () => cluster.admin.post(`/nodes/${cluster.ids.node}/maintenance`, {}),
    leave: () => cluster.admin.delete(`/nodes/${cluster.ids.node}/maintenance`),
    walks: [['operator', /^\/nodes(\/\$nodeId)?$|^\/settings\/directors/]],
  },
  {
    name: 'a disabled service',
    enter: () => cluster.admin.patch(`/virtual-services/${cluster.ids.service}`, { spec: { enabled: false } }),
    leave: () => cluster.admin.patch(`/virtual-services/${cluster.ids.service}`, { spec: { enabled: true } }),
    walks: [['operator', /^\/services\/\$id/]],
  },
];

beforeAll(async () => {
  cluster = await WalkedCluster.start();
});
afterAll(() => cluster.stop());

describe.each(SCENES)('$name', ({ enter, leave, walks }) => {
  beforeAll(async () => {
    await requireAccepted(enter());
    return () => requireAccepted(leave());
  });

  it.for(walks)('offers the %s no button that the API refuses', { timeout: 600_000 }, async ([user, pages]) => {
    expect((await cluster.walk(user, pages)).refusals).toEqual([]);
  });
});
