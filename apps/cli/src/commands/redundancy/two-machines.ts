import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { FENCE_KINDS } from '#libs/contracts';
import { asChange, type ChangeOptions, changeQuery, idempotent, reportChange } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';

interface FenceOptions extends ChangeOptions, Pick<Schemas['SetFenceDevice'], 'kind' | 'host' | 'port' | 'target'> {
  readonly userName?: string;
  readonly insecure?: boolean;
}

const PATH = '/api/v1/redundancy/fence-devices/{id}';

async function paramsOf(session: Session, node: string, options: ChangeOptions) {
  const { etag } = unwrap(await session.api.GET('/api/v1/redundancy'));
  return { path: { id: await nodeIdOf(session, node) }, header: { 'If-Match': etag }, query: changeQuery(options) };
}

/**
 * Adds the commands that let a voter in a two-node cluster continue without a majority: fencing, and manual
 * confirmation by an admin.
 */
export function addTwoMachines(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  asChange(noun.command('set-fence <node>'))
    .description('set the device that powers a node off; the password is prompted for or read from standard input')
    .addOption(new Option('--kind <kind>', 'the type of device').choices(FENCE_KINDS).default('redfish'))
    .requiredOption('--host <host>', 'address or host name of the device')
    .option('--port <port>', 'port of the device, if not the default', wholeNumber)
    .option('--user-name <name>', 'a user on the device that may control power; required except for apc')
    .option(
      '--target <machine>',
      'id or name of the virtual machine, path of the Redfish system, or outlets such as 3+4',
    )
    .option('--insecure', 'do not verify the certificate of the device')
    .action(async (node: string, options: FenceOptions, command: Command) => {
      const session = sessionOf(command);
      const { kind, host, port, userName, target, insecure } = options;
      if (userName === undefined && kind !== 'apc')
        command.error("error: required option '--user-name <name>' not specified");
      const params = await paramsOf(session, node, options);
      const body = {
        kind,
        host,
        ...(userName === undefined ? {} : { userName }),
        verifiesCertificate: insecure !== true,
        ...(port === undefined ? {} : { port }),
        ...(target === undefined ? {} : { target }),
        password: await prompt.secret(kind === 'apc' ? 'SNMP community: ' : 'Password for the device: '),
      };
      await reportChange(session, unwrap(await session.api.PUT(PATH, { params, body })).body, options);
    });

  noun
    .command('test-fence <node>')
    .description("query a node's power state through its fence device from the other voter; nothing is powered off")
    .action(async (node: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/redundancy/fence-devices/{id}/test', { params }));
      session.printer.text(`The fence device responds and reports that ${body.name} is powered on.`, body);
    });

  asChange(noun.command('remove-fence <node>'))
    .description('remove the fence device of a node')
    .action(async (node: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = await paramsOf(session, node, options);
      await reportChange(session, unwrap(await session.api.DELETE(PATH, { params })).body, options);
    });

  noun
    .command('vote-alone <node>')
    .description('let the last remaining voter run roles without a majority')
    .option('--other-is-off', 'confirm that all other voters are powered off')
    .action(async (node: string, { otherIsOff }: { otherIsOff?: boolean }, command: Command) => {
      if (otherIsOff !== true) {
        throw new UsageError(
          'If another voter is still running, two nodes will write at once. Power it off, then add --other-is-off.',
        );
      }
      const session = sessionOf(command);
      const request = {
        params: { header: idempotent() },
        body: { nodeId: await nodeIdOf(session, node), othersAreOff: true },
      };
      const { body } = unwrap(await session.api.POST('/api/v1/redundancy/vote-alone', request));
      session.printer.text('The node now votes alone and takes over the roles that it is ready for.', body);
    });
}
