import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import {
  asControlledChange,
  controlledQuery,
  idempotent,
  reportChange,
  type ChangeAnswer,
  type ControlledOptions,
} from '../../change.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { asList, commaList, wholeNumber } from '../../options.js';
import { ageText } from '../../output/age.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { type IdentityCheckOptions, identityHealthOf, withCheckOptions } from './identity-checks.js';

type Group = Schemas['RedundancyGroupView'];
type Spec = Schemas['RedundancyGroupSpecPatch'];
type Identity = Schemas['IdentityInput'];

interface GroupOptions extends ControlledOptions {
  readonly name?: string;
  readonly standbys?: string[];
  readonly fallback?: Group['spec']['fallback'];
  readonly stable?: number;
  readonly hold?: number;
  readonly preloaded?: boolean;
  readonly spread?: boolean;
  readonly description?: string;
}

interface IdentityOptions extends ControlledOptions, IdentityCheckOptions {
  readonly name?: string;
  readonly node?: string;
  readonly addresses?: string[];
  readonly newNodeAddress?: string;
  readonly services?: string[];
  readonly directories?: string[];
  readonly syncMinutes?: number;
  readonly store?: string;
  readonly priority?: number;
}

interface SwapQuery {
  readonly newNodeAddress: string;
  readonly dryRun: boolean;
  readonly insistOnAddresses: boolean;
}

const listFailedChecks = ({ status }: Group): Schemas['GroupCheckView'][] =>
  status.checks.filter(({ state }) => state !== 'good');

const COLUMNS: readonly Column<Group>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'IDENTITIES', cell: ({ spec }) => spec.identities.map(({ name }) => name).join(', ') },
  { heading: 'STANDBYS', cell: ({ spec }) => `${spec.standbyIds.length}${spec.isPreloaded ? ' (preloaded)' : ''}` },
  { heading: 'FALLBACK', cell: ({ spec }) => spec.fallback },
  { heading: 'PREFLIGHT', cell: (group) => listFailedChecks(group)[0]?.text ?? 'good' },
];

/** Adds `redundancy-groups list | show | add | update | set-identity | remove-identity | sync | accept-data | remove`. */
export function addRedundancyGroups(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('redundancy-groups')
    .alias('redundancy-group')
    .description('fail over the addresses and services of servers to standbys');

  asList(noun.command('list'))
    .description('list the groups')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(pageOf(session), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show a group with its preflight checks')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await groupOf(session, name)).body);
    });

  withGroupOptions(withIdentityOptions(asControlledChange(noun.command('add <name>'))))
    .description('add a group with its first identity')
    .option('--identity <name>', 'name of the first identity (default: the group name)')
    .action(async (name: string, options: GroupOptions & IdentityOptions & { identity?: string }, command: Command) => {
      const session = sessionOf(command);
      const identities = [await identityOf(session, { name: options.identity ?? name }, options)];
      const body = { name, spec: { ...(await specOf(session, options)), identities } };
      const params = { header: idempotent(), query: controlledQuery(options) };
      const query = buildSwapQuery(options);
      const answer = await (query === null
        ? session.api.POST('/api/v1/redundancy-groups', { params, body })
        : session.api.POST('/api/v1/redundancy-groups/with-address-swap', { params: { ...params, query }, body }));
      await reportWithPreflight(session, unwrap(answer).body, options);
    });

  withGroupOptions(asControlledChange(noun.command('update <name>')))
    .description("change a group's standbys or rules without interrupting it")
    .option('--name <name>', 'the new name')
    .action(async (name: string, options: GroupOptions, command: Command) => {
      const session = sessionOf(command);
      const spec = await specOf(session, options);
      const renamed = options.name === undefined ? {} : { name: options.name };
      if (Object.keys({ ...spec, ...renamed }).length === 0)
        throw new UsageError('Specify at least one setting to change, such as --fallback automatic.');
      await patch(session, await groupOf(session, name), { ...renamed, spec }, options);
    });

  addIdentityVerbs(noun, sessionOf);
  addDataVerbs(noun, sessionOf);

  asControlledChange(noun.command('remove <name...>'))
    .description('remove groups; their alias addresses stop responding')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await groupOf(session, name);
        const answer = await session.api.DELETE('/api/v1/redundancy-groups/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await reportChange(session, unwrap(answer).body, options);
      });
    });
}

function addIdentityVerbs(noun: Command, sessionOf: SessionOf): void {
  withIdentityOptions(asControlledChange(noun.command('set-identity <group> <identity>')))
    .description('add an identity to a group, or change one')
    .option('--name <name>', 'the new name')
    .action(async (groupName: string, name: string, options: IdentityOptions, command: Command) => {
      const session = sessionOf(command);
      const group = await groupOf(session, groupName);
      const all = group.body.spec.identities;
      const present = all.find((one) => one.name === name);
      const wanted = await identityOf(session, { ...present, name: options.name ?? name }, options);
      const identities = present === undefined ? [...all, wanted] : all.map((one) => (one === present ? wanted : one));
      await patch(session, group, { spec: { identities } }, options);
    });

  asControlledChange(noun.command('remove-identity <group> <identity>'))
    .description('remove an identity from a group; its alias addresses stop responding')
    .action(async (groupName: string, name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const group = await groupOf(session, groupName);
      const identities = group.body.spec.identities.filter((one) => one.name !== name);
      if (identities.length === group.body.spec.identities.length)
        throw new DomainError('not-found', `The group ${groupName} has no identity ${name}.`);
      if (identities.length === 0)
        throw new UsageError(
          `A group needs at least one identity. To remove the whole group, run "directorate redundancy-groups remove ${groupName}".`,
        );
      await patch(session, group, { spec: { identities } }, options);
    });
}

const COPY_COLUMNS: readonly Column<Schemas['IdentityCopyView']>[] = [
  { heading: 'NODE', cell: ({ name }) => name },
  { heading: 'DATA', cell: ({ state, isCopying }) => (isCopying ? `${state}, copying` : state) },
  { heading: 'AGE', cell: ({ ageSeconds }) => (ageSeconds === null ? null : ageText(ageSeconds)) },
  { heading: 'FAILURE', cell: ({ failure }) => failure },
];

function addDataVerbs(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('sync <group> <identity>')
    .description('copy the directories of an identity to its standbys now')
    .action(async (group: string, identity: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await groupOf(session, group)).body.id }, header: idempotent() };
      const request = { params, body: { identity } };
      const { body } = unwrap(await session.api.POST('/api/v1/redundancy-groups/{id}/sync', request));
      session.printer.table(body, body.copies ?? [], COPY_COLUMNS);
      if (body.copies?.some(({ isCopying }) => isCopying) === true)
        session.printer.note(`The copy continues. Follow it with "directorate redundancy-groups show ${group}".`);
    });

  noun
    .command('accept-data <group> <identity> <node>')
    .description('let a node take an identity over without the newest data')
    .option('--lose-changes', 'confirm that what the last holder wrote after this data may be lost')
    .action(
      async (group: string, identity: string, node: string, options: { loseChanges?: boolean }, command: Command) => {
        if (options.loseChanges !== true)
          throw new UsageError(`Changes that ${node} does not have will be lost. To confirm this, add --lose-changes.`);
        const session = sessionOf(command);
        const params = { path: { id: (await groupOf(session, group)).body.id }, header: idempotent() };
        const request = { params, body: { identity, nodeId: await nodeIdOf(session, node) } };
        const { body } = unwrap(await session.api.POST('/api/v1/redundancy-groups/{id}/accept-data', request));
        session.printer.text(`${node} may now take ${identity} over with the data that it has.`, body);
      },
    );
}

const listOrNone = (text: string): string[] => (text === 'none' ? [] : commaList(text));

const withGroupOptions = (command: Command): Command =>
  command
    .option('--standbys <nodes>', 'comma-separated standby nodes in order of preference, or "none"', listOrNone)
    .addOption(
      new Option('--fallback <type>', 'how identities fail back to their regular nodes').choices([
        'manual',
        'automatic',
      ]),
    )
    .option('--stable <seconds>', 'how long a regular node must be ready before an automatic fallback', wholeNumber)
    .option(
      '--hold <seconds>',
      'how long an identity keeps a standby before a higher-priority identity can claim it',
      wholeNumber,
    )
    .option('--preloaded', 'standbys run the services all the time')
    .option('--no-preloaded', 'standbys start the services when they take over')
    .option('--spread', 'fail over to another regular node when no standby is free')
    .option('--no-spread', 'only standbys take over')
    .option('--description <text>', 'a free-text description');

const withIdentityOptions = (command: Command): Command =>
  withCheckOptions(command)
    .option('--node <name>', 'the regular node of the identity')
    .option('--addresses <addresses>', 'comma-separated alias addresses of the identity', commaList)
    .option('--new-node-address <address>', 'a new address for the node, so that its current one can be an alias')
    .option('--services <names>', 'comma-separated services that move with the identity, or "none"', listOrNone)
    .option(
      '--directories <names>',
      'comma-separated catalogue directories to copy to the standbys, or "none"',
      listOrNone,
    )
    .option('--store <name>', 'a store that the nodes mount for the data of the services, or "none"')
    .option('--sync-minutes <minutes>', 'the time between two scheduled copies (default: 15)', wholeNumber)
    .option(
      '--priority <number>',
      'when there are too few standbys, the identity with the lower number wins',
      wholeNumber,
    );

async function specOf(session: Session, options: GroupOptions): Promise<Spec> {
  const { standbys, fallback, stable, hold, preloaded, spread, description } = options;
  return {
    ...(standbys === undefined ? {} : { standbyIds: await Promise.all(standbys.map((one) => nodeIdOf(session, one))) }),
    ...(fallback === undefined ? {} : { fallback }),
    ...(stable === undefined ? {} : { stableSeconds: stable }),
    ...(hold === undefined ? {} : { minimumHoldSeconds: hold }),
    ...(preloaded === undefined ? {} : { isPreloaded: preloaded }),
    ...(spread === undefined ? {} : { spreadsOverSurvivors: spread }),
    ...(description === undefined ? {} : { description }),
  };
}

async function identityOf(
  session: Session,
  { store: presentStore, ...present }: Partial<Identity> & { name: string },
  options: IdentityOptions,
): Promise<Identity> {
  const {
    node = present.nodeId,
    addresses = present.addresses,
    services,
    priority,
    directories,
    syncMinutes,
    store = presentStore,
  } = options;
  if (node === undefined || addresses === undefined)
    throw new UsageError('A new identity needs --node and --addresses.');
  const health = identityHealthOf(options, present.health);
  return {
    ...present,
    ...(health === undefined ? {} : { health }),
    nodeId: await nodeIdOf(session, node),
    addresses,
    ...(services === undefined ? {} : { services }),
    ...(directories === undefined ? {} : { directories }),
    ...(syncMinutes === undefined ? {} : { syncMinutes }),
    ...(store === undefined || options.store === 'none' ? {} : { store }),
    ...(priority === undefined ? {} : { priority }),
  };
}

async function patch(
  session: Session,
  group: { body: Group; etag: string },
  body: Schemas['PatchRedundancyGroup'],
  options: IdentityOptions,
): Promise<void> {
  const params = { path: { id: group.body.id }, header: { 'If-Match': group.etag }, query: controlledQuery(options) };
  const query = buildSwapQuery(options);
  const answer = await (query === null
    ? session.api.PATCH('/api/v1/redundancy-groups/{id}', { params, body })
    : session.api.PATCH('/api/v1/redundancy-groups/{id}/with-address-swap', { params: { ...params, query }, body }));
  await reportWithPreflight(session, unwrap(answer).body, options);
}

function buildSwapQuery(options: IdentityOptions): SwapQuery | null {
  const { newNodeAddress, confirmWithin, dryRun = false, ignoreAddressConflicts = false } = options;
  if (newNodeAddress === undefined) return null;
  if (confirmWithin !== undefined)
    throw new UsageError('--confirm-within cannot be used with --new-node-address, which has its own rollback.');
  return { newNodeAddress, dryRun, insistOnAddresses: ignoreAddressConflicts };
}

async function reportWithPreflight(
  session: Session,
  answer: ChangeAnswer & { object: Group | null },
  options: ControlledOptions,
): Promise<void> {
  for (const { name, text } of answer.object === null ? [] : listFailedChecks(answer.object))
    session.printer.note(`Preflight, ${name}: ${text}`);
  await reportChange(session, answer, options);
}

const pageOf = (session: Session) => (query: ListQuery) =>
  session.api.GET('/api/v1/redundancy-groups', { params: { query } });

const nodeIdOf = (session: Session, name: string): Promise<string> =>
  idOf('node', name, (query) => session.api.GET('/api/v1/nodes', { params: { query } }));

async function groupOf(session: Session, name: string): Promise<{ body: Group; etag: string }> {
  const id = await idOf('redundancy group', name, pageOf(session));
  return unwrap(await session.api.GET('/api/v1/redundancy-groups/{id}', { params: { path: { id } } }));
}
