import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, reportSaved, type ChangeOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { commaList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { siteOf } from '../sites/lookup/find-site.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { serviceOf } from '../load-balancing/find-service.js';
import { userOf } from './find-user.js';

type Grant = Schemas['Grant'];
type Resource = Schemas['GrantedResource'];

interface Named {
  readonly site?: string;
  readonly service?: string;
  readonly node?: string;
}

/** The scope that a grant gets when `--scopes` is omitted: write access to the object. */
const DEFAULT_SCOPES: Readonly<Record<Resource, Schemas['Scope']>> = {
  'virtual-service': 'services:write',
  node: 'nodes:write',
  site: 'sites:write',
};

const COLUMNS: readonly Column<Grant & { readonly name: string }>[] = [
  { heading: 'RESOURCE', cell: ({ resource }) => resource },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SCOPES', cell: ({ scopes }) => scopes.join(', ') },
];

/** Adds `users grants | grant | revoke`, which manage permissions on single objects in addition to the user's role. */
export function addGrants(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('grants <name>')
    .description("list a user's permissions on individual sites, services and nodes")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { items } = (await grantsOf(session, name)).body;
      const named = await Promise.all(items.map(async (grant) => ({ ...grant, name: await nameOf(session, grant) })));
      session.printer.list({ items: named }, COLUMNS);
    });

  asChange(asNamed(noun.command('grant <name>')))
    .description('allow a user to change one site, service or node')
    .option(
      '--scopes <scopes>',
      'grant only these scopes, such as services:drain, instead of full write access',
      commaList,
    )
    .action(async (name: string, options: Named & ChangeOptions & { scopes?: string[] }, command: Command) => {
      const session = sessionOf(command);
      const object = await objectOf(session, options);
      // The API checks that the scopes apply to this kind of object.
      const scopes = (options.scopes ?? [DEFAULT_SCOPES[object.resource]]) as Schemas['Scope'][];
      await replace(session, name, options, (before) => [...before.filter(isOther(object)), { ...object, scopes }]);
    });

  asChange(asNamed(noun.command('revoke <name>')))
    .description("revoke a user's permissions on one site, service or node")
    .action(async (name: string, options: Named & ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const object = await objectOf(session, options);
      await replace(session, name, options, (before) => before.filter(isOther(object)));
    });
}

const asNamed = (command: Command): Command =>
  command
    .option('--site <site>', 'name or domain of a site')
    .option('--service <service>', 'name of a virtual service')
    .option('--node <node>', 'name of a node');

const isOther =
  ({ resource, id }: Pick<Grant, 'resource' | 'id'>) =>
  (grant: Grant): boolean =>
    grant.resource !== resource || grant.id !== id;

async function objectOf(session: Session, named: Named): Promise<Pick<Grant, 'resource' | 'id'>> {
  const { site, service, node } = named;
  if ([site, service, node].filter((one) => one !== undefined).length !== 1) {
    throw new UsageError('Specify exactly one of --site, --service and --node.');
  }
  if (site !== undefined) return { resource: 'site', id: (await siteOf(session, site)).body.id };
  if (service !== undefined) return { resource: 'virtual-service', id: (await serviceOf(session, service)).body.id };
  return { resource: 'node', id: await nodeIdOf(session, node ?? '') };
}

async function grantsOf(
  session: Session,
  name: string,
): Promise<{ id: string; body: Schemas['Grants']; etag: string }> {
  const { id } = (await userOf(session, name)).body;
  return { id, ...unwrap(await session.api.GET('/api/v1/users/{id}/grants', { params: { path: { id } } })) };
}

async function replace(
  session: Session,
  name: string,
  options: ChangeOptions,
  next: (before: readonly Grant[]) => Grant[],
): Promise<void> {
  const { id, body, etag } = await grantsOf(session, name);
  const params = { path: { id }, header: { 'If-Match': etag }, query: changeQuery(options) };
  const answer = await session.api.PUT('/api/v1/users/{id}/grants', { params, body: { items: next(body.items) } });
  reportSaved(session, unwrap(answer).body, options, `the grants of ${name}`);
}

/** A grant can outlive its object, so the object may no longer exist. */
async function nameOf({ api }: Session, { resource, id }: Grant): Promise<string> {
  const params = { path: { id } };
  const { data } =
    resource === 'site'
      ? await api.GET('/api/v1/sites/{id}', { params })
      : resource === 'node'
        ? await api.GET('/api/v1/nodes/{id}', { params })
        : await api.GET('/api/v1/virtual-services/{id}', { params });
  return data?.name ?? `${id} (deleted)`;
}
