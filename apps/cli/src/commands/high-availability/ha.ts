import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { type ChangeOptions, changeQuery, idempotent } from '../../change.js';
import { commaList, duration, omitUnset, wholeNumber } from '../../options.js';
import type { Session, SessionOf } from '../../session.js';
import { readText } from '../../text-file.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { printHaPlan, reportHaRun } from './ha-progress.js';
import { readTieBreaker, type TieBreakerOptions, withTieBreaker } from '../redundancy/tie-breaker.js';

interface RunOptions extends ChangeOptions {
  readonly skipDrill?: boolean;
  readonly stepTimeout?: number;
}

interface StartOptions extends RunOptions, TieBreakerOptions {
  readonly name?: string;
  readonly witness?: string;
  readonly witnessName?: string;
  readonly addresses?: string[];
  readonly siteAddress?: string[];
  readonly mailAddress?: string;
  readonly overlay?: boolean;
  readonly storeDevice?: string;
  readonly replicationNetwork?: string;
  readonly outageTolerance?: number;
  readonly failoverAdvert?: number;
  readonly acceptWarnings?: boolean;
}

const WAIT = ['--wait [seconds]', 'follow the run until it ends, also while the manager restarts or moves'] as const;
const KEY = 'the key that "directorate-setup --standby" printed on the new server, or - for standard input';

/** Adds `ha enable | replace | status | resume | cancel`. */
export function addHighAvailability(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('ha').description('make two servers highly available in one step');

  withTieBreaker(withStartOptions(noun.command('enable')))
    .description("pair everything on the manager's node with a second server")
    .argument('[join-key]', KEY)
    .option('--witness <join-key>', 'the key of a third host, which only votes')
    .option('--witness-name <name>', 'name of the witness (default: its hostname)')
    .option(
      '--site-address <list>',
      "new address for the sites at the server's own address; may be IPV4,IPV6",
      commaList,
    )
    .option('--mail-address <address>', "new address for a mail service at the server's own address")
    .option('--overlay', 'use the encrypted overlay network (default: in a routed network, without --addresses)')
    .option('--no-overlay', 'do not turn the overlay network on')
    .option('--outage-tolerance <time>', 'how long a server may be silent before its roles move', duration)
    .option('--failover-advert <ms>', "interval between the directors' VRRP adverts", wholeNumber)
    .action((key: string | undefined, options: StartOptions, command: Command) =>
      start(sessionOf(command), key, options),
    );

  withStartOptions(noun.command('replace'))
    .description('replace a dead server or witness with a new host')
    .argument('<node>', 'name or id of the dead node')
    .argument('<join-key>', KEY)
    .action(async (node: string, key: string, options: StartOptions, command: Command) => {
      const session = sessionOf(command);
      await start(session, key, options, await nodeIdOf(session, node));
    });

  noun
    .command('status')
    .description('show the steps of the current or latest run')
    .option(...WAIT)
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const { run } = unwrap(await session.api.GET('/api/v1/high-availability')).body;
      if (run === null) session.printer.text('No run has been started. Start one with "ha enable".', { run });
      else await reportHaRun(session, run, options);
    });

  withRunOptions(noun.command('resume'))
    .description('continue a run that has failed or was cancelled')
    .action(async (options: RunOptions, command: Command) => {
      const session = sessionOf(command);
      const request = { params: { header: idempotent() }, body: toRunFields(options) };
      await reportHaRun(
        session,
        unwrap(await session.api.POST('/api/v1/high-availability/resume', request)).body,
        options,
      );
    });

  noun
    .command('cancel')
    .description('stop the run without undoing its finished steps')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/high-availability/cancel', { params: { header: idempotent() } });
      await reportHaRun(session, unwrap(answer).body, {});
    });
}

const withRunOptions = (command: Command): Command =>
  command
    .option(...WAIT)
    .option('--skip-drill', 'do not move every role to the other server and back at the end')
    .option('--step-timeout <time>', 'how long a step may make no progress (default: 30m)', duration);

const withStartOptions = (command: Command): Command =>
  withRunOptions(command)
    .option('--dry-run', 'test the hosts and show the plan, without starting')
    .option(
      '--addresses <list>',
      'comma-separated free addresses for the manager, the store and each database service; not needed with the overlay',
      commaList,
    )
    .option('--name <name>', 'name of the new node (default: its hostname)')
    .option('--store-device <path>', 'an empty device on the new server, if the store is on a device')
    .option(
      '--replication-network <network>',
      "replicate the store over a direct cable with this network, such as 10.9.0.0/30, or none (default: the latest run's)",
    )
    .option('--accept-warnings', 'start although the test of a new host has warnings');

const toRunFields = ({ skipDrill, stepTimeout }: RunOptions): Schemas['ResumeHaRun'] =>
  omitUnset({ skipDrill, timeoutSeconds: stepTimeout });

async function start(
  session: Session,
  key: string | undefined,
  options: StartOptions,
  replacesNodeId?: string,
): Promise<void> {
  const { name, witnessName, addresses, storeDevice, replicationNetwork, acceptWarnings } = options;
  const body = omitUnset({
    ...toRunFields(options),
    joinKey: key === '-' ? readText('-') : key,
    name,
    witnessKey: options.witness,
    witnessName,
    tieBreaker: readTieBreaker(options),
    replacesNodeId,
    addresses,
    siteAddresses: options.siteAddress,
    mailAddress: options.mailAddress,
    overlay: options.overlay,
    storeDevice,
    replicationNetwork: replicationNetwork === 'none' ? null : replicationNetwork,
    outageToleranceSeconds: options.outageTolerance,
    advertMilliseconds: options.failoverAdvert,
    acceptWarnings,
  });
  const params = { header: idempotent(), query: changeQuery(options) };
  const run = unwrap(await session.api.POST('/api/v1/high-availability', { params, body })).body;
  if (options.dryRun === true) printHaPlan(session, run);
  else await reportHaRun(session, run, options);
}
