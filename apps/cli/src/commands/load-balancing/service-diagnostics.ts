import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { idempotent, secondsOf, reportChange, WAIT_OPTION, type ChangeOptions } from '../../change.js';
import { wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { serviceOf } from './find-service.js';

const PROBE_SECONDS = 60;

type Why = Schemas['WhyView'];
type Compared = Schemas['ComparedServerView'];

interface WhyRow {
  readonly server: string;
  readonly stage: string;
  readonly text: string;
  readonly since: string;
}

const WHY: readonly Column<WhyRow>[] = [
  { heading: 'SERVER', cell: ({ server }) => server },
  { heading: 'STAGE', cell: ({ stage }) => stage },
  { heading: 'REASON', cell: ({ text }) => text },
  { heading: 'SINCE', cell: ({ since }) => since },
];

const COMPARED: readonly Column<Compared>[] = [
  { heading: 'SERVER', cell: ({ name }) => name },
  { heading: 'DESIRED', cell: ({ desired }) => desired?.weight },
  { heading: 'KERNEL', cell: ({ kernel }) => kernel?.weight },
  { heading: 'NEW/S', cell: ({ traffic }) => traffic?.connectionsPerSecond },
  { heading: 'ACTIVE', cell: ({ traffic }) => traffic?.activeConnections },
  { heading: 'DIFFERS', cell: ({ differences }) => differences.map(differenceText).join('; ') },
];

const CONNECTIONS: readonly Column<Schemas['ConnectionView']>[] = [
  { heading: 'PROTOCOL', cell: ({ protocol }) => protocol },
  { heading: 'CLIENT', cell: ({ clientAddress, clientPort }) => `${clientAddress} ${clientPort}` },
  { heading: 'VIRTUAL', cell: ({ virtualAddress, virtualPort }) => `${virtualAddress} ${virtualPort}` },
  { heading: 'SERVER', cell: ({ realServerAddress, realServerPort }) => `${realServerAddress} ${realServerPort}` },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'EXPIRES', cell: ({ expiresSeconds }) => `${expiresSeconds} s` },
];

const differenceText = ({ field, isDrift, explanation }: Schemas['DifferenceView']): string =>
  isDrift ? `${field} (drift)` : `${field}: ${explanation ?? ''}`;

/** Adds `virtual-services why | compare | zero | probe`. */
export function addServiceDiagnostics(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('why <name>')
    .description("explain a service's state, from the health probes to the IPVS table")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, name);
      const answer = await session.api.GET('/api/v1/virtual-services/{id}/why', { params: { path: { id: body.id } } });
      const why = unwrap(answer).body;
      session.printer.table(why, whyRows(why), WHY);
    });

  noun
    .command('compare <name>')
    .description("compare a service's configuration with the IPVS table and the actual traffic")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, name);
      const path = { id: body.id };
      const answer = await session.api.GET('/api/v1/virtual-services/{id}/comparison', { params: { path } });
      const compared = unwrap(answer).body;
      session.printer.table(compared, compared.realServers, COMPARED);
      for (const difference of compared.differences) session.printer.note(`Service: ${differenceText(difference)}`);
      if (!compared.fresh)
        session.printer.note('The kernel data is out of date: the director has not reported recently.');
    });

  noun
    .command('zero <name>')
    .description("reset a service's IPVS counters")
    .option(...WAIT_OPTION)
    .action(async (name: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, name);
      const params = { path: { id: body.id }, header: idempotent() };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/virtual-services/{id}/zero', { params })).body,
        options,
      );
    });

  noun
    .command('probe <name> <server>')
    .description('run the health checks of a real server (address:port or id) now, and show the raw responses')
    .option(...WAIT_OPTION)
    .option('--check <name>', 'run only this check')
    .action(async (name: string, server: string, options: ChangeOptions & { check?: string }, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, name);
      const serverId = serverIdOf(body, server);
      const answer = await session.api.POST('/api/v1/virtual-services/{id}/real-servers/{serverId}/probe', {
        params: { path: { id: body.id, serverId }, header: idempotent() },
        body: options.check === undefined ? {} : { check: options.check },
      });
      const { operation } = unwrap(answer).body;
      const seconds = options.wait === undefined ? PROBE_SECONDS : secondsOf(options.wait);
      const ended = operation === null ? null : await session.follow(operation, seconds);
      session.printer.object(ended, ended?.result ?? ended);
    });
}

interface ConnectionOptions {
  readonly service?: string;
  readonly client?: string;
  readonly server?: string;
  readonly limit?: number;
}

/** Adds `connections`, which lists a director's IPVS connection table. */
export function addConnections(program: Command, sessionOf: SessionOf): void {
  program
    .command('connections')
    .description("list the connections in a director's IPVS table")
    .option('--service <name>', 'filter by virtual service')
    .option('--client <address>', 'filter by client address')
    .option('--server <address>', 'filter by real server address')
    .option('--limit <count>', 'maximum number of results, up to 1000 (default: 100)', wholeNumber)
    .action(async (options: ConnectionOptions, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.GET('/api/v1/connections', {
        params: { query: await queryOf(session, options) },
      });
      const { body } = unwrap(answer);
      session.printer.list(body, CONNECTIONS);
      if (body.isTruncated)
        session.printer.note('The list is truncated. Filter with --client or --server, or raise --limit.');
    });
}

async function queryOf(session: Session, { service, client, server, limit }: ConnectionOptions) {
  return {
    ...(service === undefined ? {} : { serviceId: (await serviceOf(session, service)).body.id }),
    ...(client === undefined ? {} : { client }),
    ...(server === undefined ? {} : { server }),
    ...(limit === undefined ? {} : { limit }),
  };
}

function whyRows({ chain, realServers }: Why): WhyRow[] {
  const own = chain.map((text) => ({ server: '', stage: 'service', text, since: '' }));
  const servers = realServers.flatMap(({ name, causes, state, reason, since }): WhyRow[] => [
    ...causes.map(({ stage, text, since: at }) => ({ server: name, stage, text, since: at })),
    { server: name, stage: state, text: reason, since: since ?? '' },
  ]);
  return [...own, ...servers];
}

function serverIdOf({ name, realServers }: Schemas['VirtualServiceView'], server: string): string {
  const found = realServers.find((known) => known.id === server || known.name === server);
  if (found !== undefined) return found.id;
  const names = realServers.map((known) => known.name).join(', ');
  throw new DomainError('not-found', `${name} has no real server ${server}; it has ${names}.`);
}
