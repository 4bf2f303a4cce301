import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asControlledChange,
  controlledQuery,
  idempotent,
  isAwaited,
  secondsOf,
  reportChange,
  type ControlledOptions,
} from '../../change.js';
import { waitUntilEmpty } from '../../drained.js';
import { forEachOf } from '../../each.js';
import { byState, type StateOption, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { asDrainFirst, assertNoDrainOptions, drainThenDelete, type DrainFirstOptions } from './drain-first.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { endpointOf, serverOf } from './find-server.js';
import { serviceOf } from './find-service.js';

type RealServer = Schemas['RealServerView'];

const COLUMNS: readonly Column<RealServer>[] = [
  { heading: 'SERVER', cell: ({ spec }) => endpointOf(spec) },
  { heading: 'METHOD', cell: ({ spec }) => spec.forwardingMethod },
  { heading: 'WEIGHT', cell: ({ spec, status }) => `${spec.weight} (kernel: ${status.kernel?.weight ?? '-'})` },
  { heading: 'ADMIN', cell: ({ spec }) => spec.adminState },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'CONNECTIONS', cell: ({ status }) => status.activeConnections },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];

interface SettingOptions extends ControlledOptions {
  readonly method?: Schemas['ForwardingMethod'];
  readonly weight?: number;
  readonly upperThreshold?: number;
  readonly lowerThreshold?: number;
  readonly checkPath?: Schemas['CheckPath'] | 'check';
}
interface AddOptions extends SettingOptions {
  readonly node?: string;
  readonly address?: string;
  readonly port?: number;
}

/** Adds `real-servers list | add | update | drain | enable | disable | remove`. */
export function addRealServers(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('real-servers').alias('servers').description('manage the backends of a virtual service');

  byState(noun.command('list <service>'))
    .description('list the real servers of a virtual service')
    .action(async (service: string, { state }: StateOption, command: Command) => {
      const session = sessionOf(command);
      const { realServers } = (await serviceOf(session, service)).body;
      const items = realServers.filter(({ status }) => state === undefined || status.state === state);
      session.printer.list({ items }, COLUMNS);
    });

  asControlledChange(asSettings(noun.command('add <service>')))
    .description('add a node or an external server to a virtual service')
    .option('--node <name>', 'a node of the cluster')
    .option('--address <address>', "the server's address, for an external server or a node with several addresses")
    .option('--port <port>', "server port, if it differs from the service's (masquerading only)", wholeNumber)
    .action(async (service: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, service);
      const answer = await session.api.POST('/api/v1/virtual-services/{id}/real-servers', {
        params: { path: { id: body.id }, header: idempotent(), query: controlledQuery(options) },
        body: { spec: { ...(await placeOf(session, options)), ...settingsOf(options) } },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asControlledChange(asSettings(noun.command('update <service> <server>')))
    .description("change a server's weight, thresholds or forwarding method")
    .action((service: string, server: string, options: SettingOptions, command: Command) =>
      patch(sessionOf(command), service, server, settingsOf(options), options),
    );

  const states = [
    { verb: 'drain', adminState: 'drain', about: 'stop new connections to a server, and keep the existing ones' },
    { verb: 'enable', adminState: 'enabled', about: 'send new connections to a server again' },
    {
      verb: 'disable',
      adminState: 'disabled',
      about: 'remove a server from the IPVS table, but keep its configuration',
    },
  ] as const;
  for (const { verb, adminState, about } of states) {
    asControlledChange(noun.command(`${verb} <service> <server>`))
      .description(about)
      .action((service: string, server: string, options: ControlledOptions, command: Command) =>
        patch(sessionOf(command), service, server, { adminState }, options),
      );
  }

  asDrainFirst(asControlledChange(noun.command('remove <service> <server...>')))
    .description('remove real servers; with --drain, wait for their connections to end first')
    .action((service: string, servers: string[], options: DrainFirstOptions, command: Command) => {
      const session = sessionOf(command);
      return forEachOf(servers, (server) => remove(session, service, server, options));
    });
}

async function remove(session: Session, service: string, server: string, options: DrainFirstOptions): Promise<void> {
  const { path, etag } = await serverOf(session, service, server);
  if (options.drain === true) {
    return drainThenDelete(session, { virtualServiceId: path.id, realServerId: path.serverId }, options);
  }
  assertNoDrainOptions(options);
  const answer = await session.api.DELETE('/api/v1/virtual-services/{id}/real-servers/{serverId}', {
    params: { path, header: { 'If-Match': etag }, query: controlledQuery(options) },
  });
  await reportChange(session, unwrap(answer).body, options);
}

function asSettings(command: Command): Command {
  const methods = ['direct-routing', 'masquerading', 'tunneling'];
  return command
    .addOption(new Option('--method <method>', 'forwarding method').choices(methods))
    .option('--weight <number>', 'relative share of connections; 0 stops new connections', wholeNumber)
    .option('--upper-threshold <connections>', 'stop new connections above this many; 0 for no limit', wholeNumber)
    .option('--lower-threshold <connections>', 'resume new connections below this many', wholeNumber)
    .addOption(
      new Option(
        '--check-path <way>',
        'check the server at its own address, through the virtual IP, or as each check specifies',
      ).choices(['real-server', 'virtual-service', 'check']),
    );
}

function settingsOf(options: SettingOptions): Schemas['RealServerSettings'] {
  const { method, weight, upperThreshold, lowerThreshold, checkPath } = options;
  return {
    ...(method === undefined ? {} : { forwardingMethod: method }),
    ...(weight === undefined ? {} : { weight }),
    ...(upperThreshold === undefined ? {} : { upperThreshold }),
    ...(lowerThreshold === undefined ? {} : { lowerThreshold }),
    ...(checkPath === undefined ? {} : { checkPath: checkPath === 'check' ? null : checkPath }),
  };
}

async function placeOf(session: Session, { node, address, port }: AddOptions): Promise<Schemas['RealServerSpec']> {
  return {
    ...(node === undefined ? {} : { nodeId: await nodeIdOf(session, node) }),
    ...(address === undefined ? {} : { address }),
    ...(port === undefined ? {} : { port }),
  };
}

async function patch(
  session: Session,
  service: string,
  server: string,
  spec: Schemas['RealServerSettings'],
  options: ControlledOptions,
): Promise<void> {
  const { path, etag } = await serverOf(session, service, server);
  const answer = await session.api.PATCH('/api/v1/virtual-services/{id}/real-servers/{serverId}', {
    params: { path, header: { 'If-Match': etag }, query: controlledQuery(options) },
    body: { spec },
  });
  const operation = await reportChange(session, unwrap(answer).body, options);
  const wasApplied = operation?.steps.some(({ name, state }) => name === 'apply' && state !== 'skipped') === true;
  if (spec.adminState === 'drain' && wasApplied && isAwaited(options)) {
    await waitUntilEmpty(session, path, secondsOf(options.wait ?? true));
  }
}
