import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { idempotent } from '../../change.js';
import { EXIT, OperationFailed, UsageError } from '../../exit-codes.js';
import { commaList, wholeNumber } from '../../options.js';
import { safeText, type Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { newServiceSettings } from './new-service-settings.js';
import { asServiceSettings, nameOfService, type ServiceOptions } from './service-options.js';

type Trial = Schemas['CheckTrialView'];
type Tried = Schemas['TriedServerView'];

/** How long to wait for the trial. This is slightly longer than the manager waits for the director. */
const WAIT_SECONDS = 40;
const POLL_MS = 300;

const WORDS: Readonly<Record<Schemas['TrialState'], string>> = {
  asking: 'no result yet',
  'would-pass': 'would pass now',
  'would-fail': 'would fail now',
  'not-asked': 'could not be checked',
};

const COLUMNS: readonly Column<Tried>[] = [
  { heading: 'SERVER', cell: ({ name }) => name },
  { heading: 'TARGET', cell: ({ address, port }) => `${address} port ${port}` },
  { heading: 'CHECK', cell: ({ state }) => WORDS[state] },
  { heading: 'MS', cell: ({ checks }) => slowest(checks)?.toFixed(1) },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

interface TrialOptions extends ServiceOptions {
  readonly template?: string;
  readonly nodes?: string[];
  readonly addresses?: string[];
  readonly method?: Schemas['ForwardingMethod'];
  readonly port?: number;
  readonly director?: string;
  readonly raw?: boolean;
}

/** Adds `virtual-services try-check`, which runs health checks for a service that does not have to exist. */
export function addCheckTrials(noun: Command, sessionOf: SessionOf): void {
  asServiceSettings(noun.command('try-check <service>'))
    .description('run health checks for a service before creating it; exits with status 1 if a check fails')
    .option(
      '--template <name>',
      'use a template for omitted settings; <service> is then just an address (see "templates list")',
    )
    .option('--nodes <names>', 'comma-separated nodes to check', commaList)
    .option('--addresses <addresses>', 'comma-separated addresses of servers outside the cluster to check', commaList)
    .addOption(
      new Option('--method <method>', 'forwarding method').choices(['direct-routing', 'masquerading', 'tunneling']),
    )
    .option('--port <port>', "server port, if it differs from the service's (masquerading only)", wholeNumber)
    .option('--director <name>', "the director that runs the checks (default: one of the service's directors)")
    .option('--raw', 'also show the expected, sent and received data')
    .action(async (service: string, options: TrialOptions, command: Command) => {
      const session = sessionOf(command);
      const { template, director } = options;
      const place = template === undefined || service.includes('/') ? nameOfService(service) : { address: service };
      const answer = await session.api.POST('/api/v1/check-trials', {
        params: { header: idempotent() },
        body: {
          spec: { ...place, ...(await newServiceSettings(session, options)) },
          realServers: await serversOf(session, options),
          // The cast is safe because the API validates the value.
          ...(template === undefined ? {} : { template: template as Schemas['ServiceTemplateName'] }),
          ...(director === undefined ? {} : { directorId: await nodeIdOf(session, director) }),
        },
      });
      const { object } = unwrap(answer).body;
      if (object !== null) printTrial(session, await waitForTrial(session, object), options.raw === true);
    });
}

async function serversOf(
  session: Session,
  { nodes = [], addresses = [], method, port }: TrialOptions,
): Promise<Schemas['CreateRealServer'][]> {
  if (nodes.length + addresses.length === 0)
    throw new UsageError('Specify the servers to check with --nodes, --addresses, or both.');
  const ids = await Promise.all(nodes.map((name) => nodeIdOf(session, name)));
  const settings = {
    ...(method === undefined ? {} : { forwardingMethod: method }),
    ...(port === undefined ? {} : { port }),
  };
  return [
    ...ids.map((nodeId) => ({ spec: { nodeId, ...settings } })),
    ...addresses.map((address) => ({ spec: { address, ...settings } })),
  ];
}

export async function waitForTrial(session: Session, begun: Trial): Promise<Trial> {
  let trial = begun;
  const path = { id: trial.id };
  for (let waitedMs = 0; trial.finishedAt === null && waitedMs < WAIT_SECONDS * 1000; waitedMs += POLL_MS) {
    await session.sleep(POLL_MS);
    trial = unwrap(await session.api.GET('/api/v1/check-trials/{id}', { params: { path } })).body;
  }
  return trial;
}

/** Prints one line per server, and fails with exit status 1 unless all servers pass. */
export function printTrial({ printer }: Session, trial: Trial, isRaw: boolean): void {
  const { servers, passing, directorName } = trial;
  printer.table(trial, servers, COLUMNS);
  if (isRaw) for (const server of servers) for (const line of rawLines(server)) printer.note(line);
  const summary = `${passing} of ${servers.length} would pass now, checked from ${directorName}.`;
  if (passing < servers.length) throw new OperationFailed(safeText(summary), undefined, EXIT.refused);
  printer.note(safeText(summary));
}

const rawLines = ({ name, checks }: Tried): string[] =>
  checks.flatMap(({ check, expected, raw }) => [
    safeText(`${name}, ${check}: expected ${expected}`),
    ...(raw ?? '').split('\n').map((line) => safeText(`  ${line}`)),
  ]);

const slowest = (checks: Tried['checks']): number | null =>
  checks.reduce<number | null>((most, { latencyMs }) => Math.max(most ?? 0, latencyMs ?? 0) || null, null);
