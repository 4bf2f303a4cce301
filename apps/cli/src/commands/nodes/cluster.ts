import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, reportChange, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';

interface SetUpOptions extends ChangeOptions {
  readonly name: string;
  readonly quorumIp: string;
  readonly topology: Schemas['Topology'];
}

/** Adds `cluster show | setup | rolling-apply | quorum-ip-candidates`. */
export function addCluster(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('cluster').description('set up the cluster: name, topology and quorum IP');

  noun
    .command('show')
    .description('show the cluster')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show(unwrap(await session.api.GET('/api/v1/cluster')).body);
    });

  noun
    .command('quorum-ip-candidates')
    .description("list the manager's addresses that could be the quorum IP")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(unwrap(await session.api.GET('/api/v1/cluster/quorum-ip-candidates')).body, [
        { heading: 'ADDRESS', cell: ({ address, prefixLength }) => `${address}/${prefixLength}` },
        { heading: 'DEVICE', cell: ({ device }) => device },
        { heading: 'TOPOLOGIES', cell: ({ topologies }) => topologies },
        { heading: 'UNUSABLE BECAUSE', cell: ({ refusal }) => refusal },
      ]);
    });

  asChange(noun.command('rolling-apply'))
    .description('set how many healthy nodes keep serving undisturbed while a site change reloads PHP')
    .requiredOption('--min-healthy <count>', 'a number or "half"; 0 lets all nodes reload at once', (text) =>
      text === 'half' ? text : wholeNumber(text),
    )
    .action(async (options: ChangeOptions & { minHealthy: number | 'half' }, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = unwrap(await session.api.GET('/api/v1/cluster'));
      const { topology, quorumIp } = body.spec;
      if (body.name === null || topology === null || quorumIp === null) {
        throw new UsageError('The cluster is not set up yet. Run "directorate cluster setup" first.');
      }
      const minHealthyNodes = options.minHealthy === 'half' ? null : options.minHealthy;
      const answer = await session.api.PUT('/api/v1/cluster', {
        params: { header: { 'If-Match': etag }, query: changeQuery(options) },
        body: { name: body.name, spec: { topology, quorumIp, minHealthyNodes } },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asChange(noun.command('setup'))
    .description("set or change the cluster's name, quorum IP and topology")
    .requiredOption('--name <name>', 'name of the cluster')
    .requiredOption('--quorum-ip <address>', 'the address at which nodes reach the manager')
    .option('--topology <topology>', 'one-nic or two-nic', 'one-nic')
    .action(async (options: SetUpOptions, command: Command) => {
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET('/api/v1/cluster'));
      const answer = await session.api.PUT('/api/v1/cluster', {
        params: { header: { 'If-Match': etag }, query: changeQuery(options) },
        body: { name: options.name, spec: { quorumIp: options.quorumIp, topology: options.topology } },
      });
      await reportChange(session, unwrap(answer).body, options);
    });
}
