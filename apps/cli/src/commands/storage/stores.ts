import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { asList, commaList, wholeNumber } from '../../options.js';
import { shownState } from '../../output/summary.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { printExamination } from './nfs-examination.js';
import { addStoreMoves } from './store-moves.js';
import { byteSize, sizeText } from '../../output/sizes.js';

type Store = Schemas['StoreView'];

const COLUMNS: readonly Column<Store>[] = [
  { heading: 'NAME', cell: ({ name, spec }) => `${name}${spec.isDefault ? ' (default)' : ''}` },
  { heading: 'STATE', cell: ({ status }) => shownState(status) },
  { heading: 'SIZE', cell: ({ status, spec }) => sizeText(status.totalBytes ?? spec.sizeBytes) },
  { heading: 'FREE', cell: ({ status }) => sizeText(status.freeBytes) },
  { heading: 'FORECAST', cell: ({ status }) => status.forecast?.text ?? '' },
  { heading: 'SITES', cell: ({ status }) => status.sites },
  {
    heading: 'MOUNTED',
    cell: ({ status: { mounts } }) =>
      `${mounts.filter(({ state }) => state === 'mounted').length} of ${mounts.length} nodes`,
  },
  {
    heading: 'REPLICA',
    cell: ({ status: { replica } }) =>
      replica?.state === 'syncing' ? `syncing, ${replica.syncPercent ?? 0} %` : (replica?.state ?? ''),
  },
];

interface AddOptions extends ControlledOptions {
  readonly node?: string;
  readonly size?: number;
  readonly device?: string;
  readonly server?: string[];
  readonly path?: string;
  readonly quotaPath?: string;
  readonly fsid?: number | 'none';
  readonly nfsVersion?: Schemas['NfsVersion'];
  readonly description?: string;
  readonly default?: boolean;
}

interface ReplicaOptions extends ControlledOptions {
  readonly node: string;
  readonly address: string;
  readonly device?: string;
  readonly linkAddress?: string;
}

/** Adds `stores list | show | add | update | replicate | move | remove`. A store holds the files of sites. */
export function addStores(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('stores').alias('store').description('manage shared storage for site files');

  asList(noun.command('list'))
    .description('list the stores with their free space')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(pageOf(session), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show a store and the nodes that have mounted it')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await storeOf(session, name)).body);
    });

  asControlledChange(noun.command('add <name>'))
    .description('add a store on a node, or on an external NFS server with --server and --path')
    .option('--node <name>', 'the node that hosts the store; it needs the storage or manager role')
    .option('--size <size>', 'size of the image file on the node, such as 100G', byteSize)
    .option('--device <path>', 'an empty disk or volume on the node, instead of an image file')
    .option('--server <addresses>', 'external store: comma-separated addresses of the NFS server', commaList)
    .option('--path <path>', 'external store: the exported path')
    .option('--quota-path <path>', 'external store: set quotas through rpc.rquotad in this directory of the server')
    .option('--fsid <number>', 'external store: the fixed fsid of the export', wholeNumber)
    .option('--nfs-version <version>', 'external store: 4.2, 4.1, 4.0 or 3')
    .option('--description <text>', 'a free-text description')
    .option('--default', 'make this the default store for new sites')
    .action(async (name: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const { node, path } = options;
      const nodeId = node === undefined ? {} : { nodeId: await idOf('node', node, nodesOf(session)) };
      const spec = {
        ...specOf(options),
        ...nodeId,
        kind: options.server === undefined ? 'machine' : 'external',
        ...(options.device === undefined ? {} : { device: options.device }),
        ...(path === undefined ? {} : { path }),
      } as Schemas['StoreSpecPatch'];
      const params = { header: idempotent(), query: controlledQuery(options) };
      const answer = await session.api.POST('/api/v1/stores', { params, body: { name, spec } });
      await reportChange(session, unwrap(answer).body, options);
    });

  noun
    .command('examine')
    .description('check from every node whether an NFS export could be mounted, without mounting it')
    .requiredOption('--server <addresses>', 'comma-separated addresses of the NFS server', commaList)
    .requiredOption('--path <path>', 'the exported path')
    .option('--fsid <number>', 'the expected fixed fsid of the export', wholeNumber)
    .action(async ({ server, path, fsid }: { server: string[]; path: string; fsid?: number }, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent() };
      const asked = await session.api.POST('/api/v1/stores/examine', {
        params,
        body: { servers: server, path, fsid: fsid ?? null },
      });
      printExamination(session, unwrap(asked).body);
    });

  asControlledChange(noun.command('update <name>'))
    .description('grow a store online, or change its settings')
    .option('--size <size>', 'new size of the image file, such as 200G', byteSize)
    .option('--node <name>', "if the store's node was removed: recreate the store, empty, on this node")
    .option('--device <path>', 'with --node, for a store on a device: an empty device on that node')
    .option('--fsid <number>', 'external store: the fixed fsid of the export, or "none"', (text) =>
      text === 'none' ? text : wholeNumber(text),
    )
    .option(
      '--quota-path <path>',
      'external store: set quotas through rpc.rquotad in this directory of the server, or "none"',
    )
    .option('--server <addresses>', 'external store: comma-separated addresses of the NFS server', commaList)
    .option('--nfs-version <version>', 'external store: 4.2, 4.1, 4.0 or 3')
    .option('--description <text>', 'a free-text description')
    .option('--default', 'make this the default store for new sites')
    .action(async (name: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const spec = specOf(options);
      if (options.node !== undefined) spec.nodeId = await idOf('node', options.node, nodesOf(session));
      if (options.device !== undefined) spec.device = options.device;
      if (Object.keys(spec).length === 0)
        throw new UsageError('Specify at least one setting to change, such as --size 200G.');
      await patch(session, name, spec, options);
    });

  asControlledChange(noun.command('replicate <name>'))
    .description('replicate a store to a second node for failover; the store stays online')
    .requiredOption('--node <name>', 'the second node; it needs the storage or manager role')
    .requiredOption(
      '--address <address>',
      'an unused address in the network of both nodes, which fails over with the store',
    )
    .option('--device <path>', 'for a store on a device: an empty device on the second node')
    .option('--link-address <address>', "the second node's address in a separate network for replication traffic")
    .action(async (name: string, options: ReplicaOptions, command: Command) => {
      const session = sessionOf(command);
      const { node, address, device = null, linkAddress } = options;
      const nodeId = await idOf('node', node, nodesOf(session));
      const replica = { nodeId, address, device, ...(linkAddress === undefined ? {} : { linkAddress }) };
      await patch(session, name, { replica }, options);
    });

  asControlledChange(noun.command('unreplicate <name>'))
    .description('remove the replica; the store stays on the node that currently serves it')
    .action((name: string, options: ControlledOptions, command: Command) =>
      patch(sessionOf(command), name, { replica: null }, options),
    );

  addStoreMoves(noun, sessionOf, (session, name) => idOf('store', name, pageOf(session)));

  asControlledChange(noun.command('remove <name...>'))
    .description('remove stores that have no sites; their files are not deleted')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await storeOf(session, name);
        const answer = await session.api.DELETE('/api/v1/stores/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await reportChange(session, unwrap(answer).body, options);
      });
    });
}

async function patch(
  session: Session,
  name: string,
  spec: Schemas['StoreSpecPatch'],
  options: ControlledOptions,
): Promise<void> {
  const { body, etag } = await storeOf(session, name);
  const answer = await session.api.PATCH('/api/v1/stores/{id}', {
    params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
    body: { spec },
  });
  await reportChange(session, unwrap(answer).body, options);
}

/** Builds the spec fields that `add` and `update` share. */
const specOf = ({
  size,
  server,
  nfsVersion,
  quotaPath,
  fsid,
  description,
  default: isDefault,
}: AddOptions): Schemas['StoreSpecPatch'] => ({
  ...(size === undefined ? {} : { sizeBytes: size }),
  ...(server === undefined ? {} : { servers: server }),
  ...(nfsVersion === undefined ? {} : { nfsVersion }),
  ...(quotaPath === undefined ? {} : { quotaPath: quotaPath === 'none' ? null : quotaPath }),
  ...(fsid === undefined ? {} : { fsid: fsid === 'none' ? null : fsid }),
  ...(description === undefined ? {} : { description }),
  ...(isDefault === undefined ? {} : { isDefault }),
});

const pageOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/stores', { params: { query } });
const nodesOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/nodes', { params: { query } });

async function storeOf(session: Session, name: string): Promise<{ body: Store; etag: string }> {
  const id = await idOf('store', name, pageOf(session));
  return unwrap(await session.api.GET('/api/v1/stores/{id}', { params: { path: { id } } }));
}
