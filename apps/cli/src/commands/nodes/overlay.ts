import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, changeQuery, reportChange, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';

/** Adds `overlay show | enable | disable`. */
export function addOverlay(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('overlay').description('connect the nodes through an encrypted network of their own');

  noun
    .command('show')
    .description('show whether the nodes reach each other through the overlay network')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/cluster/overlay'));
      if (body.network === null) {
        session.printer.summary(body, body.reason);
        return;
      }
      session.printer.text(`${body.network}: ${body.state}`, null);
      session.printer.table(body, body.nodes, [
        { heading: 'NODE', cell: ({ name }) => name },
        { heading: 'ADDRESS', cell: ({ address }) => address },
        { heading: 'STATE', cell: ({ state }) => state },
        { heading: 'REASON', cell: ({ reason }) => reason },
      ]);
    });

  asChange(noun.command('enable'))
    .description('set up VXLAN over WireGuard between all nodes')
    .option('--network <network>', 'a private /24; by default, one that no node uses')
    .action(async (options: ChangeOptions & { network?: string }, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/cluster/overlay/enable', {
        params: { query: changeQuery(options) },
        body: options.network === undefined ? {} : { network: options.network },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asChange(noun.command('disable'))
    .description('remove the overlay network, unless something depends on it')
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/cluster/overlay/disable', { params });
      await reportChange(session, unwrap(answer).body, options);
    });
}
