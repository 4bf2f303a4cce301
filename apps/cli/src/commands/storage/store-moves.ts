import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, changeQuery, idempotent, type ChangeOptions } from '../../change.js';
import type { Session, SessionOf } from '../../session.js';
import { asMove, type MoveOptions, moveTerms, printMoves } from './moves.js';

/** Adds `stores move | move-cancel | move-back`, which move all sites of a store while they stay online. */
export function addStoreMoves(
  noun: Command,
  sessionOf: SessionOf,
  idOfStore: (session: Session, name: string) => Promise<string>,
): void {
  asMove(noun.command('move <name>'))
    .description('move all sites of a store to another store while they stay online')
    .action(async (name: string, options: MoveOptions, command: Command) => {
      const session = sessionOf(command);
      const path = { id: await idOfStore(session, name) };
      const params = { path, header: idempotent(), query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/stores/{id}/move', { params, body: moveTerms(options) });
      await printMoves(session, unwrap(answer).body, options);
    });

  noun
    .command('move-cancel <name>')
    .description("cancel a store's move; sites that have already moved stay on the new store")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await idOfStore(session, name) }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/stores/{id}/move/cancel', { params }));
      session.printer.text(`${body.status.sites} sites remain on ${name}.`, body);
    });

  asChange(noun.command('move-back <name>'))
    .description("move the sites of the store's last move back to it")
    .action(async (name: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = {
        path: { id: await idOfStore(session, name) },
        header: idempotent(),
        query: changeQuery(options),
      };
      const answer = await session.api.POST('/api/v1/stores/{id}/move/return', { params });
      await printMoves(session, unwrap(answer).body, options);
    });
}
