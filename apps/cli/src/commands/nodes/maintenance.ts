import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  changeQuery,
  idempotent,
  reportChange,
  reportChangeWithHint,
  reportSaved,
  type ChangeOptions,
} from '../../change.js';
import type { SessionOf } from '../../session.js';
import { duration } from '../../options.js';
import type { Column } from '../../output/table.js';
import { confirmOf, nodeIdOf } from './nodes.js';

const COLUMNS: readonly Column<Schemas['MaintenanceView']>[] = [
  { heading: 'NODE', cell: ({ nodeName }) => nodeName },
  { heading: 'SINCE', cell: ({ startedAt }) => startedAt },
  { heading: 'UNTIL', cell: ({ endsAt }) => endsAt ?? 'ended manually' },
  { heading: 'AT EXPIRY', cell: ({ atExpiry }) => atExpiry },
  { heading: 'REBOOT', cell: ({ readiness }) => readiness.stage },
  { heading: 'DETAIL', cell: ({ readiness }) => readiness.reason },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

interface TimerOptions extends ChangeOptions {
  readonly for?: number;
  readonly openEnded?: boolean;
  readonly reason?: string;
  readonly atExpiry?: Schemas['MaintenanceAtExpiry'];
}

/** Adds `maintenance start | list | update | end`. */
export function addMaintenance(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('maintenance').description('take nodes out of service temporarily');

  withTimer(asChange(noun.command('start <node>')))
    .description('start maintenance: the node gets no new connections, and hands over its roles and virtual IPs')
    .option(
      '--confirm <name>',
      'the node name; required if the majority of the voters or the last copy of data depends on the node',
    )
    .action(async (node: string, options: TimerOptions & { readonly confirm?: string }, command: Command) => {
      const session = sessionOf(command);
      const params = {
        path: { id: await nodeIdOf(session, node) },
        header: idempotent(),
        query: { ...changeQuery(options), ...confirmOf(options) },
      };
      const answer = await session.api.POST('/api/v1/nodes/{id}/maintenance', { params, body: timerOf(options) });
      await reportChangeWithHint(session, unwrap(answer).body, options);
    });

  noun
    .command('list [node]')
    .aliases(['status', 'show'])
    .description('list the nodes in maintenance, with the end time and whether they are safe to reboot')
    .action(async (node: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      if (node === undefined) {
        session.printer.list(unwrap(await session.api.GET('/api/v1/maintenances')).body, COLUMNS);
        return;
      }
      const path = { id: await nodeIdOf(session, node) };
      const { body } = unwrap(await session.api.GET('/api/v1/nodes/{id}/maintenance', { params: { path } }));
      session.printer.table(body, [body], COLUMNS);
    });

  withTimer(asChange(noun.command('update <node>')))
    .description('change the remaining time or the reason of a maintenance')
    .action(async (node: string, options: TimerOptions, command: Command) => {
      const session = sessionOf(command);
      const path = { id: await nodeIdOf(session, node) };
      const { etag } = unwrap(await session.api.GET('/api/v1/nodes/{id}/maintenance', { params: { path } }));
      const params = { path, header: { 'If-Match': etag }, query: changeQuery(options) };
      const answer = await session.api.PATCH('/api/v1/nodes/{id}/maintenance', { params, body: timerOf(options) });
      reportSaved(session, unwrap(answer).body, options, `the maintenance of ${node}`);
    });

  asChange(noun.command('end <node>'))
    .description('end maintenance: the node gets new connections again')
    .action(async (node: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const path = { id: await nodeIdOf(session, node) };
      const { etag } = unwrap(await session.api.GET('/api/v1/nodes/{id}/maintenance', { params: { path } }));
      const params = { path, header: { 'If-Match': etag }, query: changeQuery(options) };
      await reportChange(
        session,
        unwrap(await session.api.DELETE('/api/v1/nodes/{id}/maintenance', { params })).body,
        options,
      );
    });
}

function withTimer(command: Command): Command {
  return command
    .option('--for <time>', 'duration from now, such as 90s, 15m, 4h or 1d', duration)
    .addOption(new Option('--open-ended', 'stay in maintenance until it is ended manually').conflicts('for'))
    .option('--reason <text>', 'the reason, shown to other users')
    .addOption(
      new Option(
        '--at-expiry <what>',
        'return: back into service if healthy; keep: stay in maintenance and raise an alarm',
      ).choices(['return', 'keep']),
    );
}

function timerOf({ for: seconds, openEnded, reason, atExpiry }: TimerOptions): Schemas['ChangeMaintenance'] {
  return {
    ...(seconds === undefined ? {} : { durationSeconds: seconds }),
    ...(openEnded === true ? { durationSeconds: null } : {}),
    ...(reason === undefined ? {} : { reason }),
    ...(atExpiry === undefined ? {} : { atExpiry }),
  };
}
