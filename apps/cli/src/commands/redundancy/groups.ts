import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import {
  asControlledChange,
  controlledQuery,
  idempotent,
  settle,
  type ChangeAnswer,
  type ControlledOptions,
} from '../../change.js';
import type { SessionOf } from '../../cli.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { asList, commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session } from '../../session.js';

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

interface IdentityOptions extends ControlledOptions {
  readonly name?: string;
  readonly node?: string;
  readonly addresses?: string[];
  readonly services?: string[];
  readonly priority?: number;
}

const doubtsOf = ({ status }: Group): Schemas['GroupCheckView'][] =>
  status.checks.filter(({ state }) => state !== 'good');

const COLUMNS: readonly Column<Group>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'IDENTITIES', cell: ({ spec }) => spec.identities.map(({ name }) => name).join(', ') },
  { heading: 'STANDBYS', cell: ({ spec }) => `${spec.standbyIds.length}${spec.isPreloaded ? ' (preloaded)' : ''}` },
  { heading: 'FALLBACK', cell: ({ spec }) => spec.fallback },
  { heading: 'PREFLIGHT', cell: (group) => doubtsOf(group)[0]?.text ?? 'good' },
];

/** `redundancy-groups list | show | add | update | set-identity | remove-identity | remove`. */
export function addRedundancyGroups(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('redundancy-groups')
    .alias('redundancy-group')
    .description('servers whose addresses and services a standby takes over');

  asList(noun.command('list'))
    .description('list the groups')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(pageOf(session), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show one, with its preflight')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.object((await groupOf(session, name)).body);
    });

  withGroupOptions(withIdentityOptions(asControlledChange(noun.command('add <name>'))))
    .description('add a group with its first identity')
    .option('--identity <name>', 'name of that identity (default: the name of the group)')
    .action(async (name: string, options: GroupOptions & IdentityOptions & { identity?: string }, command: Command) => {
      const session = sessionOf(command);
      const identities = [await identityOf(session, { name: options.identity ?? name }, options)];
      const answer = await session.api.POST('/api/v1/redundancy-groups', {
        params: { header: idempotent(), query: controlledQuery(options) },
        body: { name, spec: { ...(await specOf(session, options)), identities } },
      });
      await tell(session, unwrap(answer).body, options);
    });

  withGroupOptions(asControlledChange(noun.command('update <name>')))
    .description('change its standbys or its rules while it is in service')
    .option('--name <name>', 'its new name')
    .action(async (name: string, options: GroupOptions, command: Command) => {
      const session = sessionOf(command);
      const spec = await specOf(session, options);
      const renamed = options.name === undefined ? {} : { name: options.name };
      if (Object.keys({ ...spec, ...renamed }).length === 0)
        throw new UsageError('Say what shall change, such as --fallback automatic.');
      await patch(session, await groupOf(session, name), { ...renamed, spec }, options);
    });

  addIdentityVerbs(noun, sessionOf);

  asControlledChange(noun.command('remove <name...>'))
    .description('remove groups; their alias addresses no longer answer')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await groupOf(session, name);
        const answer = await session.api.DELETE('/api/v1/redundancy-groups/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await settle(session, unwrap(answer).body, options);
      });
    });
}

function addIdentityVerbs(noun: Command, sessionOf: SessionOf): void {
  withIdentityOptions(asControlledChange(noun.command('set-identity <group> <identity>')))
    .description('add an identity to a group, or change one')
    .option('--name <name>', 'its new name')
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
    .description('take an identity out of a group; its alias addresses no longer answer')
    .action(async (groupName: string, name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const group = await groupOf(session, groupName);
      const identities = group.body.spec.identities.filter((one) => one.name !== name);
      if (identities.length === group.body.spec.identities.length)
        throw new DomainError('not-found', `The group ${groupName} has no identity ${name}.`);
      if (identities.length === 0)
        throw new UsageError(`It is the last one: use "directorate redundancy-groups remove ${groupName}".`);
      await patch(session, group, { spec: { identities } }, options);
    });
}

const listOrNone = (text: string): string[] => (text === 'none' ? [] : commaList(text));

const withGroupOptions = (command: Command): Command =>
  command
    .option('--standbys <nodes>', 'nodes that stand by, best first (commas between them), or none', listOrNone)
    .addOption(
      new Option('--fallback <type>', 'how identities return to their regulars').choices(['manual', 'automatic']),
    )
    .option('--stable <seconds>', 'how long a regular has to be ready before an automatic fallback', wholeNumber)
    .option('--hold <seconds>', 'how long an identity keeps a standby against a more important one', wholeNumber)
    .option('--preloaded', 'standbys run the services all the time')
    .option('--no-preloaded', 'standbys start the services when they take over')
    .option('--spread', 'when no standby is free, another regular takes over')
    .option('--no-spread', 'only standbys take over')
    .option('--description <text>', 'what it is for');

const withIdentityOptions = (command: Command): Command =>
  command
    .option('--node <name>', 'the regular node of the identity')
    .option('--addresses <addresses>', 'its alias addresses (commas between them)', commaList)
    .option('--services <names>', 'services that run where it is (commas between them), or none', listOrNone)
    .option('--priority <number>', 'when standbys are scarce, the lower number wins', wholeNumber);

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
  present: Partial<Identity> & { name: string },
  options: IdentityOptions,
): Promise<Identity> {
  const { node = present.nodeId, addresses = present.addresses, services, priority } = options;
  if (node === undefined || addresses === undefined)
    throw new UsageError('A new identity needs --node and --addresses.');
  return {
    ...present,
    nodeId: await nodeIdOf(session, node),
    addresses,
    ...(services === undefined ? {} : { services }),
    ...(priority === undefined ? {} : { priority }),
  };
}

async function patch(
  session: Session,
  group: { body: Group; etag: string },
  body: Schemas['PatchRedundancyGroup'],
  options: ControlledOptions,
): Promise<void> {
  const params = { path: { id: group.body.id }, header: { 'If-Match': group.etag }, query: controlledQuery(options) };
  await tell(
    session,
    unwrap(await session.api.PATCH('/api/v1/redundancy-groups/{id}', { params, body })).body,
    options,
  );
}

async function tell(
  session: Session,
  answer: ChangeAnswer & { object: Group | null },
  options: ControlledOptions,
): Promise<void> {
  for (const { name, text } of answer.object === null ? [] : doubtsOf(answer.object))
    session.printer.note(`Preflight, ${name}: ${text}`);
  await settle(session, answer, options);
}

const pageOf = (session: Session) => (query: ListQuery) =>
  session.api.GET('/api/v1/redundancy-groups', { params: { query } });

const nodeIdOf = (session: Session, name: string): Promise<string> =>
  idOf('node', name, (query) => session.api.GET('/api/v1/nodes', { params: { query } }));

async function groupOf(session: Session, name: string): Promise<{ body: Group; etag: string }> {
  const id = await idOf('redundancy group', name, pageOf(session));
  return unwrap(await session.api.GET('/api/v1/redundancy-groups/{id}', { params: { path: { id } } }));
}
