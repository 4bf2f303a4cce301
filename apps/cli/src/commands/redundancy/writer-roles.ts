import { type Command, InvalidArgumentError } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  type ChangeOptions,
  changeQuery,
  idempotent,
  reportChange,
  reportChangeWithHint,
} from '../../change.js';
import { idOf, listAll, type ListQuery } from '../../lookup.js';
import { duration } from '../../options.js';
import { type Column, renderTable } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';

const ROLES: readonly Column<Schemas['WriterRoleView']>[] = [
  { heading: 'ROLE', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'HOLDER', cell: ({ holder }) => holder?.name },
  { heading: 'EPOCH', cell: ({ epoch }) => epoch },
  { heading: 'PROTECTED', cell: ({ isProtected }) => isProtected },
  { heading: 'WHY NOT', cell: ({ unprotectedReasons }) => unprotectedReasons.join(' ') },
];
const TIE: typeof ROLES = [
  { heading: 'STAYS WITH', cell: ({ staysWith }) => staysWith?.name },
  { heading: 'REASON', cell: ({ reason }) => reason },
];
const CANDIDATES: readonly Column<Schemas['RoleCandidateView']>[] = [
  { heading: 'CANDIDATE', cell: ({ name }) => name },
  { heading: 'RANK', cell: ({ rank }) => rank },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'READY', cell: ({ isReady }) => isReady },
  { heading: 'WHY NOT', cell: ({ reason, delay }) => reason ?? delay },
];
const SWITCHES: readonly Column<Schemas['RoleSwitchView']>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'ROLE', cell: ({ roleName }) => roleName },
  { heading: 'EPOCH', cell: ({ kind, epoch }) => (kind === 'virtual-ips' ? null : epoch) },
  { heading: 'FROM', cell: ({ from }) => from?.name },
  { heading: 'TO', cell: ({ to }) => to.name },
  { heading: 'CAUSE', cell: ({ cause, isDrill }) => (isDrill ? 'drill' : cause) },
  { heading: 'ORDERED BY', cell: ({ orderedBy }) => orderedBy },
  { heading: 'GAP MS', cell: ({ gapMs }) => gapMs ?? 'unknown' },
  { heading: 'KEPT', cell: ({ connectionsKept }) => connectionsKept ?? 'unknown' },
  { heading: 'LOST', cell: ({ connectionsLost }) => connectionsLost ?? 'unknown' },
  {
    heading: 'DECIDED BY',
    cell: ({ decidedBy, confirmedBy }) => (confirmedBy ? `${decidedBy} by ${confirmedBy}` : decidedBy),
  },
];
type StepRow = Schemas['SwitchStepView'] & Pick<Schemas['RoleSwitchView'], 'at' | 'roleName'>;
const STEPS: readonly Column<StepRow>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'ROLE', cell: ({ roleName }) => roleName },
  { heading: 'MS', cell: ({ ms }) => ms },
  { heading: 'STEP', cell: ({ title }) => title },
];
const MOVES = [
  ['handover', 'switch a role over to another node; --dry-run shows any obstacles or the expected downtime'],
  ['drill', 'test failover by switching a role to another node and back'],
] as const;
const RELEASES = [
  ['unlock', 'unlock a role before its lock expires'],
  ['untie', 'let a tied role move independently again'],
] as const;

export interface TimedOptions extends ChangeOptions {
  /** The duration in minutes. */
  readonly for: number;
  readonly reason: string;
}

function minutes(text: string): number {
  // A unit is required here. In other options a bare number means seconds, which is never what the user intends for
  // this option.
  if (!/[mhd]$/.test(text)) throw new InvalidArgumentError('Expected a duration such as 15m, 4h or 1d.');
  return duration(text) / 60;
}

/** Adds the options of an override that expires automatically. */
export const asTimed = (command: Command, most: string): Command =>
  asChange(command)
    .requiredOption('--for <time>', `duration, such as 30m or 4h; at most ${most}`, minutes)
    .requiredOption('--reason <text>', 'the reason, shown to other users');

const listSteps = ({ at, roleName, steps = [] }: Schemas['RoleSwitchView']): StepRow[] =>
  steps.map(({ title, ms }) => ({ at, roleName, title, ms }));

const rolePages =
  (session: Session) =>
  ({ q: _q, ...query }: ListQuery) =>
    session.api.GET('/api/v1/writer-roles', { params: { query } });
const roleIdOf = (session: Session, role: string): Promise<string> => idOf('role', role, rolePages(session));
const nodeOf = async (session: Session, node: string | undefined): Promise<{ nodeId?: string }> =>
  node === undefined ? {} : { nodeId: await nodeIdOf(session, node) };
const orderFor = (id: string, options: ChangeOptions) => ({
  path: { id },
  header: idempotent(),
  query: changeQuery(options),
});

/** Adds `redundancy roles | history | handover | drill | lock | unlock | tie | untie`. */
export function addWriterRoles(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('roles [role]')
    .description('list the roles and their holders, or show one role with its candidates')
    .action(async (role: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      if (role === undefined) {
        session.printer.list(await listAll(rolePages(session), {}), ROLES);
        return;
      }
      const params = { path: { id: await roleIdOf(session, role) } };
      const { body } = unwrap(await session.api.GET('/api/v1/writer-roles/{id}', { params }));
      const columns = body.staysWith === undefined ? ROLES : [...ROLES, ...TIE];
      session.printer.text(`${renderTable(columns, [body])}\n\n${renderTable(CANDIDATES, body.candidates)}`, body);
    });

  noun
    .command('history [role]')
    .description('list past failovers and switchovers of roles and virtual IPs, with downtime and lost connections')
    .option('--limit <count>', 'maximum number of results', '20')
    .option('--steps', 'list the steps of each move of a role, with their durations')
    .action(
      async (role: string | undefined, { steps, ...options }: { limit: string; steps?: true }, command: Command) => {
        const session = sessionOf(command);
        const only = role === undefined ? {} : { roleId: await roleIdOf(session, role) };
        const page = (query: ListQuery) =>
          session.api.GET('/api/v1/redundancy/switches', { params: { query: { ...query, ...only } } });
        const moves = await listAll(page, options);
        if (steps === true) session.printer.table(moves, moves.items.flatMap(listSteps), STEPS);
        else session.printer.list(moves, SWITCHES);
      },
    );

  for (const [verb, about] of MOVES) {
    asChange(noun.command(`${verb} <role> [node]`))
      .description(about)
      .action(async (role: string, node: string | undefined, options: ChangeOptions, command: Command) => {
        const session = sessionOf(command);
        const request = { params: orderFor(await roleIdOf(session, role), options), body: await nodeOf(session, node) };
        await reportChangeWithHint(
          session,
          unwrap(await session.api.POST(`/api/v1/writer-roles/{id}/${verb}`, request)).body,
          options,
        );
      });
  }

  addPlacement(noun, sessionOf);
}

function addPlacement(noun: Command, sessionOf: SessionOf): void {
  asTimed(noun.command('lock <role> [node]'), '7d')
    .description('lock a role to a node (default: its holder); the role does not fail over even if that node fails')
    .action(async (role: string, node: string | undefined, options: TimedOptions, command: Command) => {
      const session = sessionOf(command);
      const params = orderFor(await roleIdOf(session, role), options);
      const body = { ...(await nodeOf(session, node)), minutes: options.for, reason: options.reason };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/writer-roles/{id}/lock', { params, body })).body,
        options,
      );
    });

  asChange(noun.command('tie <role> <other-role>'))
    .description('keep a role on the node that holds another role, such as a service with its store')
    .action(async (role: string, other: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = orderFor(await roleIdOf(session, role), options);
      const body = { staysWithId: await roleIdOf(session, other) };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/writer-roles/{id}/tie', { params, body })).body,
        options,
      );
    });

  for (const [verb, about] of RELEASES) {
    asChange(noun.command(`${verb} <role>`))
      .description(about)
      .action(async (role: string, options: ChangeOptions, command: Command) => {
        const session = sessionOf(command);
        const params = orderFor(await roleIdOf(session, role), options);
        await reportChange(
          session,
          unwrap(await session.api.POST(`/api/v1/writer-roles/{id}/${verb}`, { params })).body,
          options,
        );
      });
  }
}
