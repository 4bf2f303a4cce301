import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { KINDS } from '#libs/kinds';
import { type ApiRoute, apiRoutes } from '../../../e2e/harness/api-routes.js';

const ONE_OF_A_LIST = 'The panel has the object from its list.';
const FOR_HOSTS = 'A host calls it while it joins or upgrades.';
const FOR_ADMINER = 'Adminer calls it after the panel has opened a database.';
const FOR_SHELLS = 'It streams a terminal. Users have the CLI and SSH for that.';

/** The routes that the panel does not call, with the reason. */
const UNUSED: Readonly<Record<string, string>> = {
  'GET /users/me': 'The session has the user.',
  'GET /users/{id}': ONE_OF_A_LIST,
  'GET /tokens/{id}': ONE_OF_A_LIST,
  'GET /addresses/{id}': ONE_OF_A_LIST,
  'GET /stores/{id}': ONE_OF_A_LIST,
  'GET /policies/{id}': ONE_OF_A_LIST,
  'GET /policies/default': ONE_OF_A_LIST,
  'GET /redundancy-groups/{id}': ONE_OF_A_LIST,
  'GET /writer-roles/{id}': ONE_OF_A_LIST,
  'GET /revisions/{number}': ONE_OF_A_LIST,
  'GET /drains/{id}': ONE_OF_A_LIST,
  'GET /alarms/{id}': ONE_OF_A_LIST,
  'GET /webhooks/{id}': ONE_OF_A_LIST,
  'GET /nodes/{id}/maintenance': ONE_OF_A_LIST,
  'GET /redundancy/what-if': 'The panel asks about all nodes at once.',
  'GET /virtual-services/by-name/{name}': 'The panel knows the ids.',
  'GET /virtual-services/{id}/real-servers': 'A service comes with its servers.',
  'GET /virtual-services/{id}/real-servers/{serverId}': ONE_OF_A_LIST,
  'PUT /virtual-services/{id}/real-servers': 'It is for `apply`. The panel adds, changes and removes each server.',
  'PUT /virtual-services/{id}/nodes/{nodeId}': "It is for scripts. The panel changes the node's real server.",
  'POST /virtual-services/bulk': 'The panel sends a change set, in which each service keeps its persistence options.',
  'POST /sites/bulk': 'It is for scripts and `apply`. The panel adds one site at a time, or imports accounts.',
  'GET /operations/{id}/events': 'The panel has one event stream for everything.',
  'GET /change-sets': 'The panel shows only the change set that it is collecting.',
  'GET /node-tests': 'The panel shows the test that it has started.',
  'POST /sites/{id}/runs': FOR_SHELLS,
  'GET /sites/{id}/runs/{runId}': FOR_SHELLS,
  'DELETE /sites/{id}/runs/{runId}': FOR_SHELLS,
  'POST /database-sessions': FOR_ADMINER,
  'POST /database-sessions/check': FOR_ADMINER,
  'POST /own-mailbox': 'Webmail calls it for the user of a mailbox, who has no login for the panel.',
  'POST /join-requests': FOR_HOSTS,
  'GET /node-installer': FOR_HOSTS,
  'GET /node-packages/{file}': FOR_HOSTS,
};

/** The routes whose path the panel does not pass to its client as a literal, with the file that has the path. */
const INDIRECT: Readonly<Record<string, string>> = {
  'PATCH /virtual-services/{id}/real-servers/{serverId}': 'changes/edits.ts',
  'DELETE /virtual-services/{id}/real-servers/{serverId}': 'changes/edits.ts',
  'GET /sites/{id}/files/content': 'api/files.ts',
  'PUT /sites/{id}/files/content': 'api/files.ts',
  'GET /nodes/{id}/import-files/content': 'api/files.ts',
  'PUT /nodes/{id}/import-files/content': 'api/files.ts',
  'POST /upgrade-packages': 'api/files.ts',
  'GET /events/stream': 'api/event-source.ts',
  'POST /mail-domains/{id}/checks': 'pages/mail/mail-delivery.tsx',
  'POST /mail-domains/{id}/dkim-rollover': 'pages/mail/mail-delivery.tsx',
  'POST /mail-services/{id}/checks': 'pages/mail/mail-delivery.tsx',
  'POST /mail-services/{id}/dkim-rollover': 'pages/mail/mail-delivery.tsx',
  'GET /sessions/oidc/callback': 'pages/access/sources/oidc-form.tsx',
};

const root = new URL('../../../../apps/panel/src/', import.meta.url);
const readSource = (file: string): string => readFileSync(new URL(file, root), 'utf8');
const source = globSync('**/*.{ts,tsx}', { cwd: root, exclude: ['**/*.spec.ts'] })
  .map(readSource)
  .join('\n');

const nameOf = ({ method, path }: ApiRoute): string => `${method} ${path.slice('/api/v1'.length)}`;

/** The calls of the client, also those that choose between two paths, and the links that download or redirect. */
const called = new Set([
  ...[...source.matchAll(/api\s*\.(GET|POST|PUT|PATCH|DELETE)\(([^,)]*)/g)].flatMap(([, method, paths]) =>
    [...paths!.matchAll(/'\/api\/v1([^']*)'/g)].map(([, path]) => `${method} ${path}`),
  ),
  ...[...source.matchAll(/href=(?:"|\{`)\/api\/v1([^"?`]*)/g)].map(([, path]) => `GET ${path}`),
]);

/** The generic pages and cards call the five routes of the kind that they are given. */
const isOfShownKind = (route: ApiRoute): boolean =>
  KINDS.some(({ type, path }) => [path, `${path}/{id}`].includes(route.path) && source.includes(`kindOf('${type}')`));

function isUsed(route: ApiRoute): boolean {
  const file = INDIRECT[nameOf(route)];
  return file === undefined ? called.has(nameOf(route)) || isOfShownKind(route) : readSource(file).includes(route.path);
}

it('calls every route of the API from the panel, except those that are listed with a reason', async () => {
  const unused = (await apiRoutes()).filter((route) => !isUsed(route)).map(nameOf);
  expect(unused.toSorted()).toEqual(Object.keys(UNUSED).toSorted());
});
