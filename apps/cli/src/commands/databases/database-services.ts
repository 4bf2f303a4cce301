import { type Command, Option } from 'commander';
import type { Schemas } from '#libs/api-client';
import { DATABASE_PORT } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { FlagInput } from '../../kinds/spec-flags.js';
import { wholeNumber } from '../../options.js';
import { byteSize, sizeText } from '../../output/sizes.js';
import { shownState } from '../../output/summary.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { nodeIdOf } from '../nodes/nodes.js';

type Service = Schemas['DatabaseServiceView'];

interface ServiceOptions extends ControlledOptions {
  readonly node?: string;
  readonly standby?: string;
  readonly withoutStandby?: boolean;
  readonly withoutAddress?: boolean;
  readonly address?: string;
  readonly port?: number;
  readonly memory?: number;
  readonly acceptDataLoss?: boolean;
  readonly externalHost?: string;
  readonly externalUser?: string;
}

const formatLag = (seconds: number | null): string | null => (seconds === null ? null : `${seconds} s`);

const COLUMNS: readonly Column<Service>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ status }) => shownState(status) },
  { heading: 'NODES', cell: ({ status }) => status.nodes },
  { heading: 'WRITER', cell: ({ spec, status }) => spec.external?.host ?? status.writer },
  { heading: 'SIZE', cell: ({ status }) => sizeText(status.sizeBytes) },
  { heading: 'LAG', cell: ({ status }) => formatLag(status.standby?.lagSeconds ?? null) },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];

function declareFlags(command: Command, verb: 'add' | 'update'): void {
  const node = new Option('--node <node>', 'the node that runs MariaDB, or that manages the external server');
  command
    .addOption(node.makeOptionMandatory(verb === 'add'))
    .option('--standby <node>', 'a second node, which keeps a copy and takes over on failure')
    .option('--address <address>', 'an unused address that moves with the writer; needed for a standby')
    .option('--port <port>', `the TCP port (default: ${DATABASE_PORT}, or 3306 for an external server)`, wholeNumber)
    .option('--memory <size>', "the size of InnoDB's buffer pool, such as 2G (default: 256M)", byteSize)
    .option('--external-host <host>', 'use this MariaDB server outside the cluster')
    .option('--external-user <user>', 'the administrator of the external server; prompts for the password');
  if (verb === 'add') return;
  command
    .addOption(new Option('--without-standby', 'continue with only one node').conflicts('standby'))
    .addOption(new Option('--without-address', 'give up a pair whose voters have never started').conflicts('address'))
    .option('--accept-data-loss', 'continue with the outdated data of the remaining node, or empty if none remains');
}

async function toSpec(
  input: FlagInput<Service, ServiceOptions>,
  prompt: Prompt,
): Promise<Schemas['DatabaseServiceSpec']> {
  const { session, options } = input;
  const { node, standby, address, port, memory } = options;
  const isExternal = options.externalHost !== undefined || options.externalUser !== undefined;
  return {
    ...(node === undefined ? {} : { nodeId: await nodeIdOf(session, node) }),
    ...(standby === undefined ? {} : { standbyNodeId: await nodeIdOf(session, standby) }),
    ...(options.withoutStandby === true ? { standbyNodeId: null } : {}),
    ...(options.withoutAddress === true ? { address: null } : {}),
    ...(options.acceptDataLoss === true ? { acceptsDataLoss: true } : {}),
    ...(address === undefined ? {} : { address }),
    ...(port === undefined ? {} : { port }),
    ...(memory === undefined ? {} : { memoryMegabytes: Math.round(memory / 2 ** 20) }),
    ...(isExternal ? { external: await readExternal(input, prompt) } : {}),
  };
}

async function readExternal(
  { options, present }: FlagInput<Service, ServiceOptions>,
  prompt: Prompt,
): Promise<{ host: string; user: string; password: string }> {
  const host = options.externalHost ?? present?.spec.external?.host;
  const user = options.externalUser ?? present?.spec.external?.user;
  if (host === undefined || user === undefined)
    throw new UsageError('An external server needs both --external-host and --external-user.');
  return { host, user, password: await prompt.secret(`Password of ${user} on ${host}: `) };
}

/** Adds `databases services list | show | add | update | remove`. */
export function addDatabaseServiceVerbs(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands<Service, Service, ServiceOptions>(noun, sessionOf, {
    kind: kindOf('database-service'),
    columns: COLUMNS,
    help: {
      add: 'start MariaDB on one node or a pair, or register an external server',
      remove: 'remove database services that have no databases; their files stay on the nodes',
    },
    flags: { declare: declareFlags, toSpec: (input) => toSpec(input, prompt), example: '--memory 2G' },
  });
}
