import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, idempotent } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { many, wholeNumber } from '../../options.js';
import type { Session, SessionOf } from '../../session.js';

interface UpdateOptions {
  readonly addAddress?: string[];
  readonly removeAddress?: string[];
  readonly bond?: string;
  readonly removeBond?: string;
  readonly confirmWithin?: number;
  readonly dryRun?: boolean;
}
type Change = Schemas['NetworkChange'];

const DECISIONS = [
  { verb: 'confirm', about: 'keep the pending network change, also across reboots', done: 'confirmed' },
  { verb: 'undo', about: 'roll the pending network change back now', done: 'rolled back' },
] as const;

/** Adds `nodes network show | test | update | confirm | undo`. */
export function addNodeNetwork(
  nodes: Command,
  sessionOf: SessionOf,
  nodeIdOf: (session: Session, name: string) => Promise<string>,
): void {
  const noun = nodes.command('network').description("configure a node's own addresses and bonds");

  noun
    .command('show <node>')
    .description("show a node's addresses, its network settings and its pending change")
    .action(async (node: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) } };
      session.printer.show(unwrap(await session.api.GET('/api/v1/nodes/{id}/network', { params })).body);
    });

  noun
    .command('test <node>')
    .description('find out with test packets which kind of network connects a node with the directors')
    .action(async (node: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/network/test', { params }));
      session.printer.text(body.paths.map(({ description }) => description).join('\n'), body);
    });

  asChange(noun.command('update <node>'))
    .description('change addresses or bonds; the node rolls the change back unless you confirm it')
    .option('--add-address <interface=address/prefix>', 'add an address; may be repeated', many)
    .option('--remove-address <address>', 'remove an address; may be repeated', many)
    .option('--bond <name=ports>', 'create an active-backup bond, which takes over the addresses of its first port')
    .option('--remove-bond <name>', 'remove a bond, and return its addresses to its first port')
    .option('--confirm-within <seconds>', 'time until the rollback (default: 120)', wholeNumber)
    .action(async (node: string, options: UpdateOptions, command: Command) => {
      const session = sessionOf(command);
      const { confirmWithin: confirmWithinSeconds, dryRun = false } = options;
      const input = {
        change: parseChange(options),
        ...(confirmWithinSeconds === undefined ? {} : { confirmWithinSeconds }),
      };
      const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent(), query: { dryRun } };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/network/changes', { params, body: input }));
      const next =
        body.pending === null
          ? 'Nothing was changed.'
          : `Run "directorate nodes network confirm ${node}" before ${body.pending.rollbackAt}, or the change is rolled back.`;
      session.printer.text([...body.steps, next].join('\n'), body);
    });

  for (const { verb, about, done } of DECISIONS) {
    noun
      .command(`${verb} <node>`)
      .description(about)
      .action(async (node: string, _options: unknown, command: Command) => {
        const session = sessionOf(command);
        const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent() };
        const { body } = unwrap(await session.api.POST(`/api/v1/nodes/{id}/network/${verb}`, { params }));
        session.printer.text(`The network change of ${node} is ${done}.`, body);
      });
  }
}

const parseChange = ({ addAddress = [], removeAddress = [], bond, removeBond }: UpdateOptions): Change => ({
  addAddresses: addAddress.map(parseAddress),
  removeAddresses: removeAddress,
  ...(bond === undefined ? {} : { setBond: parseBond(bond) }),
  ...(removeBond === undefined ? {} : { removeBond }),
});

function parseAddress(text: string): Schemas['InterfaceAddressView'] {
  const [, device, address, prefix] = /^(.+)=(.+)\/(\d+)$/.exec(text) ?? [];
  if (device === undefined || address === undefined)
    throw new UsageError(`--add-address expects a value such as eth1=10.0.0.5/24, not ${JSON.stringify(text)}.`);
  return { device, address, prefixLength: Number(prefix) };
}

function parseBond(text: string): NonNullable<Change['setBond']> {
  const [, name, ports] = /^(.+)=(.+,.+)$/.exec(text) ?? [];
  if (name === undefined || ports === undefined)
    throw new UsageError(`--bond expects a value such as bond0=eno1,eno2, not ${JSON.stringify(text)}.`);
  return { name, members: ports.split(',') };
}
