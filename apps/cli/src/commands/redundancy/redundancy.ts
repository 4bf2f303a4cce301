import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  type ChangeOptions,
  changeQuery,
  idempotent,
  reportChange,
  reportChangeWithHint,
} from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { commaList, duration } from '../../options.js';
import { type Column, renderTable, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { readTieBreaker, type TieBreakerOptions, withTieBreaker } from './tie-breaker.js';
import { addTwoMachines } from './two-machines.js';
import { addWriterRoles, asTimed, type TimedOptions } from './writer-roles.js';

const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;

const VOTERS: readonly Column<Schemas['VoterView']>[] = [
  { heading: 'VOTER', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'ETCD', cell: ({ etcdVersion }) => etcdVersion },
  { heading: 'PROBLEM', cell: ({ reason }) => reason },
];
const FENCES: readonly Column<Schemas['FenceDeviceView']>[] = [
  { heading: 'FENCED NODE', cell: ({ name }) => name },
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'HOST', cell: ({ host }) => host },
  { heading: 'PROBLEM', cell: ({ trouble }) => trouble },
];
const ADDRESSES: readonly Column<Schemas['RoleAddressView']>[] = [
  { heading: 'ADDRESS', cell: ({ address }) => address },
  { heading: 'ROLE', cell: ({ roleName }) => roleName },
  ...(['answering', 'blocked', 'absent', 'unknown'] as const).map((wanted) => ({
    heading: `${wanted.toUpperCase()} ON`,
    cell: ({ nodes }: Schemas['RoleAddressView']) => nodes.flatMap(({ name, state }) => (state === wanted ? name : [])),
  })),
];
const RESOURCES: readonly Column<Schemas['FailoverResourceView']>[] = [
  { heading: 'RESOURCE', cell: ({ name }) => name },
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'ACTIVE', cell: ({ active }) => active?.name },
  {
    heading: 'STANDBY',
    cell: ({ standbys }) => standbys.map(({ name, isReady }) => (isReady ? name : `${name} (not ready)`)),
  },
  { heading: 'FAILED OVER FROM', cell: ({ lastFailover }) => lastFailover?.from },
];
const FAILURES: readonly Column<Schemas['WhatIfView']>[] = [
  { heading: 'IF THIS NODE FAILS', cell: ({ name }) => name },
  { heading: 'OUTAGE', cell: ({ isSurvivable }) => !isSurvivable },
  ...(['lost', 'moves', 'degraded'] as const).map((wanted) => ({
    heading: wanted.toUpperCase(),
    cell: ({ consequences }: Schemas['WhatIfView']) =>
      consequences.flatMap(({ name, outcome }) => (outcome === wanted ? name : [])),
  })),
];
const HEARTBEATS: readonly Column<Schemas['PeerHeartbeatsView']>[] = [
  { heading: 'NODE', cell: ({ from }) => from.name },
  { heading: 'PEER', cell: ({ to }) => to.name },
  { heading: 'HEARD', cell: ({ beats }) => `${beats.filter(({ isHeard }) => isHeard).length} of ${beats.length}` },
  {
    heading: 'SILENT',
    cell: ({ beats }) => beats.flatMap(({ isHeard, kind, address }) => (isHeard ? [] : `${kind} ${address}`)),
  },
  { heading: 'MEANING', cell: ({ meaning }) => meaning },
];
const CONSEQUENCES: readonly Column<Schemas['ConsequenceView']>[] = [
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'OUTCOME', cell: ({ outcome }) => outcome },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

/** Adds `redundancy …`, which manages the failover of roles that only one node may hold at a time. */
export function addRedundancy(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('redundancy').description('manage high availability: roles, failover and fencing');

  noun
    .command('status')
    .alias('show')
    .description('show whether every role and virtual IP could fail over now, and if not, why')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/redundancy'));
      session.printer.text(statusText(body), body);
    });

  noun
    .command('heartbeats')
    .description('show the heartbeats between nodes on each path, and what they indicate')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/redundancy'));
      session.printer.table(body, body.status.heartbeats, HEARTBEATS);
    });

  noun
    .command('what-if [node]')
    .description(
      'show what would happen to roles, virtual IPs, services and stores if a node failed now (default: each node)',
    )
    .action(async (node: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      if (node === undefined) {
        session.printer.list(unwrap(await session.api.GET('/api/v1/redundancy/what-if/nodes')).body, FAILURES);
        return;
      }
      const params = { query: { nodeId: await nodeIdOf(session, node) } };
      const { body } = unwrap(await session.api.GET('/api/v1/redundancy/what-if', { params }));
      if (body.consequences.length > 0) session.printer.table(body, body.consequences, CONSEQUENCES);
      else session.printer.text(`No role, virtual IP, service or store depends on ${body.name}.`, body);
    });

  addWriterRoles(noun, sessionOf);
  addSettings(noun, sessionOf);
  addTwoMachines(noun, sessionOf, prompt);
}

function statusText({ spec, status }: Schemas['RedundancyView']): string {
  const { outageToleranceSeconds, drill, usesVirtualMac, checksRouter, movableAddresses = [] } = spec;
  const { isAvailable, reasons, takeover, voters, addresses, withoutWitness, fenceDevices, resources } = status;
  return [
    isAvailable ? 'Available: every role and shared virtual IP can fail over.' : 'Not available:',
    ...reasons.map((reason) => `  ${safeText(reason)}`),
    `Outage tolerance: ${outageToleranceSeconds} s. A failover takes ${takeover.usualSeconds} s, at worst ${takeover.worstSeconds} s.`,
    `Weekly drill: ${drill === null ? 'none' : `${drill.weekday}, ${drill.hourUtc}:00 UTC`}.`,
    ...(usesVirtualMac === true ? ['Roles use virtual MACs.'] : []),
    ...(checksRouter === true ? ['The router check of roles is on.'] : []),
    ...(movableAddresses.length === 0 ? [] : [`Declared movable: ${safeText(movableAddresses.join(', '))}.`]),
    ...(status.etcdClusterVersion === undefined
      ? []
      : [`Voters need etcd ${safeText(status.etcdClusterVersion)} or later.`]),
    ...(withoutWitness.length === 0 ? [] : ['No witness:', ...withoutWitness.map((line) => `  ${safeText(line)}`)]),
    '',
    renderTable(RESOURCES, resources),
    ...(voters.length === 0 ? [] : ['', renderTable(VOTERS, voters)]),
    ...(fenceDevices.length === 0 ? [] : ['', renderTable(FENCES, fenceDevices)]),
    ...(addresses.length === 0 ? [] : ['', renderTable(ADDRESSES, addresses)]),
  ].join('\n');
}

function scheduleOf(text: string): Schemas['DrillSchedule'] | null {
  if (text === 'none') return null;
  const [, day, hour] = /^([a-z]{3,})[ ,:]+([01]?\d|2[0-3])(?::00)?$/.exec(text.trim().toLowerCase()) ?? [];
  const weekday = day === undefined ? undefined : WEEKDAYS.find((one) => one.startsWith(day));
  if (weekday === undefined)
    throw new UsageError('--drill expects a day and a full hour in UTC, such as "sun 03:00", or "none".');
  return { weekday, hourUtc: Number(hour) };
}

interface SettingOptions extends ChangeOptions, TieBreakerOptions {
  readonly outageTolerance?: number;
  readonly drill?: string;
  readonly virtualMac?: 'on' | 'off';
  readonly routerCheck?: 'on' | 'off';
  readonly movableAddresses?: string[];
}

function addSettings(noun: Command, sessionOf: SessionOf): void {
  withTieBreaker(asChange(noun.command('update')))
    .description('change the failover settings; omitted settings are kept, and "--tie-breaker none" turns that off')
    .option(
      '--outage-tolerance <time>',
      'how long a role holder may be down before another node serves, from 5s to 5m',
      duration,
    )
    .option('--drill <when>', 'weekly failover drill of roles and directors, in UTC, such as "sun 03:00"; or "none"')
    .addOption(
      new Option('--virtual-mac <on|off>', 'whether the IPv4 addresses of roles take a MAC along').choices([
        'on',
        'off',
      ]),
    )
    .addOption(
      new Option(
        '--router-check <on|off>',
        'whether the holder of a role checks that the router follows a failover',
      ).choices(['on', 'off']),
    )
    .option(
      '--movable-addresses <list>',
      'addresses that you have seen move, where a drill cannot prove it; or "none"',
      commaList,
    )
    .action(async (options: SettingOptions, command: Command) => {
      const { outageTolerance, drill, virtualMac, routerCheck, movableAddresses } = options;
      const tieBreaker = options.tieBreaker === 'none' ? null : readTieBreaker(options);
      const spec = {
        ...(outageTolerance === undefined ? {} : { outageToleranceSeconds: outageTolerance }),
        ...(drill === undefined ? {} : { drill: scheduleOf(drill) }),
        ...(tieBreaker === undefined ? {} : { tieBreaker }),
        ...(virtualMac === undefined ? {} : { usesVirtualMac: virtualMac === 'on' }),
        ...(routerCheck === undefined ? {} : { checksRouter: routerCheck === 'on' }),
        ...(movableAddresses && { movableAddresses: movableAddresses.filter((one) => one !== 'none') }),
      };
      if (Object.keys(spec).length === 0)
        throw new UsageError('Specify at least one setting to change, such as --outage-tolerance 30s.');
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET('/api/v1/redundancy'));
      const params = { header: { 'If-Match': etag }, query: changeQuery(options) };
      await reportChangeWithHint(
        session,
        unwrap(await session.api.PATCH('/api/v1/redundancy', { params, body: { spec } })).body,
        options,
      );
    });

  asTimed(noun.command('disable'), '24h')
    .description('disable automatic failover of all roles for a limited time')
    .option('--virtual-ips', 'also keep virtual IPs on their current director, even if it fails')
    .action(async (options: TimedOptions & { virtualIps?: true }, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent(), query: changeQuery(options) };
      const body = {
        minutes: options.for,
        reason: options.reason,
        ...(options.virtualIps && { includesVirtualIps: true }),
      };
      await reportChangeWithHint(
        session,
        unwrap(await session.api.POST('/api/v1/redundancy/disable', { params, body })).body,
        options,
      );
    });

  asChange(noun.command('enable'))
    .description('enable automatic failover again before the time runs out')
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent(), query: changeQuery(options) };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/redundancy/enable', { params })).body,
        options,
      );
    });
}
