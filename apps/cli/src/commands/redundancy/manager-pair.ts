import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, type ChangeOptions, changeQuery, reportChange } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';

type Spec = Schemas['ManagerPairSpec'];
type PairOptions = ChangeOptions & Pick<Spec, 'fallback' | 'stableSeconds'>;

const PATH = '/api/v1/manager-pair';

const withFallback = (command: Command): Command =>
  asChange(command)
    .addOption(
      new Option('--fallback <kind>', 'how the manager fails back to the primary').choices(['manual', 'automatic']),
    )
    .option(
      '--stable-seconds <seconds>',
      'how long the primary must be ready before an automatic fallback',
      wholeNumber,
    );

async function put(session: Session, etag: string, spec: Spec, options: PairOptions): Promise<void> {
  const { fallback, stableSeconds } = options;
  const given = {
    ...(fallback === undefined ? {} : { fallback }),
    ...(stableSeconds === undefined ? {} : { stableSeconds }),
  };
  const params = { header: { 'If-Match': etag }, query: changeQuery(options) };
  await reportChange(
    session,
    unwrap(await session.api.PUT(PATH, { params, body: { spec: { ...spec, ...given } } })).body,
    options,
  );
}

/** Adds `manager-pair status | setup | update | remove`. */
export function addManagerPair(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('manager-pair').description('run the manager on two nodes for high availability');

  noun
    .command('status')
    .alias('show')
    .description('show which node is active, and whether the other could take over')
    .action(async (_options: unknown, command: Command) => {
      const { api, printer } = sessionOf(command);
      const { body } = unwrap(await api.GET(PATH));
      if (body.spec === null) {
        printer.text('There is no manager pair.', body);
        return;
      }
      const { primaryNodeId, quorumIp, fallback = 'manual' } = body.spec;
      printer.table(body, body.status.members, [
        { heading: 'NODE', cell: ({ name }) => name },
        { heading: 'RANK', cell: ({ nodeId }) => (nodeId === primaryNodeId ? 'primary' : 'secondary') },
        { heading: 'STATE', cell: ({ state }) => state },
        { heading: 'RELEASE', cell: ({ version }) => version ?? null },
        { heading: 'PROBLEM', cell: ({ trouble }) => trouble },
        { heading: 'LAST KEPT COPY', cell: ({ keptCopies }) => keptCopies[0] ?? null },
      ]);
      printer.note(`The pair at ${quorumIp} is ${body.status.state}; its fallback is ${fallback}.`);
      for (const difference of body.status.differences ?? []) printer.note(difference);
    });

  withFallback(noun.command('setup <primary> <secondary>'))
    .description("pair the manager's current node with a second node; --dry-run checks both")
    .requiredOption('--quorum-ip <address>', 'an unused address that will always point to the active manager')
    .action(
      async (primary: string, secondary: string, options: PairOptions & { quorumIp: string }, command: Command) => {
        const session = sessionOf(command);
        const { etag } = unwrap(await session.api.GET(PATH));
        const [primaryNodeId, secondaryNodeId] = [await nodeIdOf(session, primary), await nodeIdOf(session, secondary)];
        await put(session, etag, { primaryNodeId, secondaryNodeId, quorumIp: options.quorumIp }, options);
      },
    );

  withFallback(noun.command('update'))
    .description('change the fallback, or which of the two nodes is the primary')
    .option('--primary <node>', 'the node that normally runs the manager')
    .action(async (options: PairOptions & { primary?: string }, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = unwrap(await session.api.GET(PATH));
      const { spec } = body;
      if (spec === null)
        throw new UsageError('There is no manager pair yet. Create one with "directorate manager-pair setup".');
      const primaryNodeId =
        options.primary === undefined ? spec.primaryNodeId : await nodeIdOf(session, options.primary);
      const secondaryNodeId = primaryNodeId === spec.secondaryNodeId ? spec.primaryNodeId : spec.secondaryNodeId;
      await put(session, etag, { ...spec, primaryNodeId, secondaryNodeId }, options);
    });

  asChange(noun.command('remove'))
    .description('dissolve the pair; the active node continues as the only manager')
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET(PATH));
      const params = { header: { 'If-Match': etag }, query: changeQuery(options) };
      await reportChange(session, unwrap(await session.api.DELETE(PATH, { params })).body, options);
    });
}
