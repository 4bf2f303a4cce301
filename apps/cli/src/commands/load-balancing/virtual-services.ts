import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { forEachOf } from '../../each.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { asList, byState, commaList, type StateOption } from '../../options.js';
import { shownState } from '../../output/summary.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { addCheckTrials } from './check-trials.js';
import { asDrainFirst, assertNoDrainOptions, drainThenDelete, type DrainFirstOptions } from './drain-first.js';
import { addServiceDiagnostics } from './service-diagnostics.js';
import { serviceOf, servicePages } from './find-service.js';
import { newServiceSettings } from './new-service-settings.js';
import {
  asPorts,
  asServiceSettings,
  nameOfService,
  placeOf,
  type PlaceOptions,
  serviceSettings,
  type ServiceOptions,
} from './service-options.js';

const COLUMNS: readonly Column<Schemas['VirtualServiceView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SERVICE', cell: ({ key }) => key },
  { heading: 'SCHEDULER', cell: ({ spec }) => spec.scheduler },
  { heading: 'STATE', cell: ({ status }) => shownState(status) },
  { heading: 'SERVERS UP', cell: ({ status }) => `${status.servers.up} of ${status.servers.total}` },
  { heading: 'CONNECTIONS', cell: ({ status }) => status.activeConnections },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];

interface CreationOptions {
  readonly createAddress?: boolean;
  readonly template?: string;
}
type AddOptions = ServiceOptions & ControlledOptions & Pick<PlaceOptions, 'ports'> & CreationOptions;

type UpdateOptions = ServiceOptions &
  ControlledOptions &
  PlaceOptions &
  Pick<CreationOptions, 'createAddress'> & { readonly rename?: string };

/** Adds `virtual-services list | show | add | update | remove`. */
export function addVirtualServices(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('virtual-services').alias('services').description('manage load-balanced services');

  byState(asList(noun.command('list')))
    .description('list the virtual services with their state')
    .action(async (options: ListOptions & StateOption, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(servicePages(session, options), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show a virtual service and its real servers')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = await serviceOf(session, name);
      session.printer.object(body, shortOf(body));
    });

  asControlledChange(asPorts(asServiceSettings(noun.command('add <name> <service>'))))
    .description(
      'create a virtual service; <service> is tcp/192.0.2.80:80, udp/[2001:db8::80]:53, tcp/192.0.2.80:80,443 or fwmark/7/ipv4, or just virtual IPs with --ports',
    )
    .option('--create-address', "also add the service's address as a virtual IP")
    .option(
      '--template <name>',
      'use a template for omitted settings; <service> is then just an address (see "templates list")',
    )
    .action(async (name: string, service: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const { template, createAddress, ports } = options;
      const isPlace = !service.includes('/') && (template !== undefined || ports !== undefined);
      const place = isPlace ? placeOf(service) : nameOfService(service);
      const settings = await newServiceSettings(session, options);
      const answer = await session.api.POST('/api/v1/virtual-services', {
        params: { header: idempotent(), query: controlledQuery(options) },
        body: {
          name,
          spec: { ...place, ...(ports === undefined ? {} : { ports }), ...settings },
          // The cast is safe because the API validates the value.
          ...(template === undefined ? {} : { template: template as Schemas['ServiceTemplateName'] }),
          ...(createAddress === true ? { createAddress } : {}),
        },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asControlledChange(asPorts(asServiceSettings(noun.command('update <name>'))))
    .description('change a virtual service; omitted settings are kept')
    .option('--rename <name>', 'the new name')
    .option('--addresses <list>', 'replace the virtual IPs of a multi-port service', commaList)
    .option('--create-address', 'also add the new addresses as virtual IPs')
    .action(async (name: string, options: UpdateOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await serviceOf(session, name);
      const { ports, addresses } = options;
      const place = { ...(ports === undefined ? {} : { ports }), ...(addresses === undefined ? {} : { addresses }) };
      const answer = await session.api.PATCH('/api/v1/virtual-services/{id}', {
        params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        body: {
          spec: { ...place, ...serviceSettings(options, body.spec.health.checks) },
          ...(options.createAddress === true ? { createAddress: true } : {}),
          ...(options.rename === undefined ? {} : { name: options.rename }),
        },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asDrainFirst(asControlledChange(noun.command('remove <name...>')))
    .description('remove virtual services and their real servers')
    .action((names: string[], options: DrainFirstOptions, command: Command) => {
      const session = sessionOf(command);
      return forEachOf(names, (name) => remove(session, name, options));
    });
  addServiceDiagnostics(noun, sessionOf);
  addCheckTrials(noun, sessionOf);
}

/** Selects the most useful fields for table output. `servers list`, `services why` and `-o yaml` show the rest. */
function shortOf({ name, key, tags, spec, status, realServers }: Schemas['VirtualServiceView']): object {
  const { scheduler, schedulerFlags, persistence, onePacket, health, policy, overrides, enabled } = spec;
  return {
    name,
    service: key,
    tags,
    state: status.state,
    reason: status.reason,
    enabled,
    policy: policy ?? 'default',
    overrides,
    scheduler,
    schedulerFlags,
    onePacket,
    persistence: persistence === null ? 'off' : `${persistence.timeoutSeconds} s`,
    checks: health.checks.map(({ name: check, kind }) => (check === 'check' ? kind : `${check} (${kind})`)),
    connections: status.activeConnections,
    serversUp: `${status.servers.up} of ${status.servers.total}`,
    servers: Object.fromEntries(
      realServers.map((server) => [server.name, `${server.status.state}, weight ${server.spec.weight}`]),
    ),
  };
}

async function remove(session: Session, name: string, options: DrainFirstOptions): Promise<void> {
  const { body, etag } = await serviceOf(session, name);
  if (options.drain === true) return drainThenDelete(session, { virtualServiceId: body.id }, options);
  assertNoDrainOptions(options);
  const answer = await session.api.DELETE('/api/v1/virtual-services/{id}', {
    params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
  });
  await reportChange(session, unwrap(answer).body, options);
}
