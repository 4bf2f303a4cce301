import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { asList, wholeNumber } from '../../options.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';

const COLUMNS: readonly Column<Schemas['AddressView']>[] = [
  { heading: 'ADDRESS', cell: ({ spec }) => `${spec.address}/${spec.prefixLength}` },
  { heading: 'PURPOSE', cell: ({ spec }) => (typeof spec.nodeId === 'string' ? 'node-address' : spec.purpose) },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'SERVICES', cell: ({ status }) => status.virtualServices.map(({ name }) => name) },
  { heading: 'DESCRIPTION', cell: ({ spec }) => spec.description },
];
/** Shown only in clusters that use these settings. */
const PUBLICATION_COLUMNS: typeof COLUMNS = [
  { heading: 'PUBLIC', cell: ({ spec }) => spec.publicAddress ?? '' },
  { heading: 'PAIRED WITH', cell: ({ spec }) => spec.pairedWith ?? '' },
];

interface AddOptions extends ControlledOptions {
  readonly node?: string;
  readonly prefixLength?: number;
  readonly description?: string;
  readonly publicAddress?: string;
  readonly pairedWith?: string;
}

/** Adds `addresses list | show | add | update | remove`. */
export function addAddresses(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('addresses').description('manage virtual IPs and list the quorum IP');

  asList(noun.command('list'))
    .description('list the addresses and the services that use them')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      const list = await listAll(pageOf(session), options);
      const hasPublication = list.items.some(({ spec }) => typeof (spec.publicAddress ?? spec.pairedWith) === 'string');
      session.printer.list(list, hasPublication ? [...COLUMNS, ...PUBLICATION_COLUMNS] : COLUMNS);
    });

  noun
    .command('show <address>')
    .description('show one address')
    .action(async (address: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await addressOf(session, address)).body);
    });

  withSettings(noun.command('add <address>'))
    .description('add a virtual IP to the directors')
    .option('--node <node>', 'use an address that this node already has; it cannot fail over')
    .action(async (address: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const spec = { address, ...(await toSettings(session, options)) };
      const params = { header: idempotent(), query: controlledQuery(options) };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/addresses', { params, body: { spec } })).body,
        options,
      );
    });

  withSettings(noun.command('update <address>'))
    .description('change an address')
    .option('--node <node>', 'for a node address: the node that has it now')
    .action(async (address: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const spec = await toSettings(session, options);
      if (Object.keys(spec).length === 0) throw new UsageError('Name a setting to change, such as --public-address.');
      const { body, etag } = await addressOf(session, address);
      const params = { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) };
      const answer = await session.api.PATCH('/api/v1/addresses/{id}', { params, body: { spec } });
      await reportChange(session, unwrap(answer).body, options);
    });

  asControlledChange(noun.command('remove <address...>'))
    .description('remove virtual IPs that no service uses')
    .action(async (addresses: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(addresses, async (address) => {
        const { body, etag } = await addressOf(session, address);
        const answer = await session.api.DELETE('/api/v1/addresses/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await reportChange(session, unwrap(answer).body, options);
      });
    });
}

const withSettings = (command: Command): Command =>
  asControlledChange(command)
    .option('--prefix-length <bits>', 'network prefix length', wholeNumber)
    .option('--public-address <address>', 'behind 1:1 NAT: the address that the internet sees, or none')
    .option('--paired-with <address>', 'for an IPv6 address: the IPv4 address whose sites it also serves, or none')
    .option('--description <text>', 'a free-text description');

const nullIfNone = (text: string): string | null => (text === 'none' || text === '' ? null : text);

const toSettings = async (
  session: Session,
  { node, prefixLength, description, publicAddress, pairedWith }: AddOptions,
) => ({
  ...(node === undefined ? {} : { nodeId: await idOf('node', node, nodesOf(session)) }),
  ...(prefixLength === undefined ? {} : { prefixLength }),
  ...(description === undefined ? {} : { description }),
  ...(publicAddress === undefined ? {} : { publicAddress: nullIfNone(publicAddress) }),
  ...(pairedWith === undefined ? {} : { pairedWith: nullIfNone(pairedWith) }),
});

const nodesOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/nodes', { params: { query } });
const pageOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/addresses', { params: { query } });

async function addressOf(session: Session, address: string): Promise<{ body: Schemas['AddressView']; etag: string }> {
  const id = await idOf('address', address, pageOf(session));
  return unwrap(await session.api.GET('/api/v1/addresses/{id}', { params: { path: { id } } }));
}
