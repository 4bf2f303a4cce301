import { type Command, Option } from 'commander';
import type { Schemas } from '#libs/api-client';
import { SMS_PAIR_MODES, type SmsPairMode } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';

type Pair = Schemas['SmsPairView'];

function describeHeartbeats({ server, heartbeats }: Schemas['SmsPairServerView']): string[] {
  const kinds = new Set(heartbeats.filter(({ isHeard }) => isHeard).map(({ kind }) => kind));
  return heartbeats.length === 0 ? [] : [`${server}: ${[...kinds].join('+') || 'nothing'}`];
}

const kind = kindOf('sms-pair');

const COLUMNS: readonly Column<Pair>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  {
    heading: 'SERVERS',
    cell: ({ status }) => status.servers.map(({ server, name, mode }) => `${server}: ${name} (${mode})`),
  },
  { heading: 'ADDRESS', cell: ({ spec }) => spec.address },
  { heading: 'NOW ON', cell: ({ status }) => status.servers.find(({ hasAddress }) => hasAddress)?.name ?? null },
  { heading: 'HEARTBEATS', cell: ({ status }) => status.servers.flatMap(describeHeartbeats) },
];

interface PairOptions extends ControlledOptions {
  readonly serverA?: string;
  readonly serverB?: string;
  readonly mode?: SmsPairMode;
  readonly address?: string;
  readonly stableSeconds?: number;
}

const asPair = (command: Command): Command =>
  command
    .option('--server-a <node>', 'the first node; it needs the sms role')
    .option('--server-b <node>', 'the second node')
    .addOption(new Option('--mode <mode>', 'mode of server A; server B gets the matching mode').choices(SMS_PAIR_MODES))
    .option('--address <address>', 'an unused address that fails over from the primary to the secondary')
    .option('--stable-seconds <seconds>', 'how long the primary must be healthy before failback', wholeNumber);

async function specOf(session: Session, options: PairOptions): Promise<Schemas['SmsPairSpec']> {
  const { serverA, serverB, mode, address, stableSeconds } = options;
  return {
    ...(serverA === undefined ? {} : { nodeAId: await nodeIdOf(session, serverA) }),
    ...(serverB === undefined ? {} : { nodeBId: await nodeIdOf(session, serverB) }),
    ...(mode === undefined ? {} : { mode }),
    ...(address === undefined ? {} : { address }),
    ...(stableSeconds === undefined ? {} : { stableSeconds }),
  };
}

/** Adds `sms pairs list | show | add | update | remove`. */
export function addSmsPairs(sms: Command, sessionOf: SessionOf): void {
  const noun = sms.command('pairs').alias('pair').description('manage failover pairs of gateways');
  addKindCommands<Pair, Pair, PairOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    help: {
      list: 'list the pairs with their modes',
      add: 'pair two gateways; without --mode, server A is the primary',
      remove: 'remove pairs and their shared address; each gateway keeps its own links',
    },
    flags: {
      declare: asPair,
      toSpec: ({ session, options }) => specOf(session, options),
      example: '--mode data-sync',
    },
  });
}
