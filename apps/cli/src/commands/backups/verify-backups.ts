import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { type ChangeOptions, idempotent, isAwaited, reportChange } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { siteOf } from '../sites/lookup/find-site.js';

const TIMEOUT_SECONDS = '86400';

interface VerifyOptions extends ChangeOptions {
  readonly readAll?: boolean;
  readonly discardDamaged?: boolean;
}

/** Adds `backups verify`. */
export function addVerifyBackups(backups: Command, sessionOf: SessionOf): void {
  backups
    .command('verify [site]')
    .description('read the backups back, repair damage, and restore one site or all as a test')
    .option('--read-all', 'read all data back, instead of a thirtieth')
    .option('--discard-damaged', 'delete the snapshots that lack data, with all sites in them')
    .option('--wait [seconds]', 'wait for the result (default timeout: one day)')
    .action(async (site: string | undefined, options: VerifyOptions, command: Command) => {
      const session = sessionOf(command);
      const { readAll = false, discardDamaged = false, wait } = options;
      const body = {
        readAll,
        discardDamaged,
        ...(site !== undefined && { siteId: (await siteOf(session, site)).body.id }),
      };
      const answer = await session.api.POST('/api/v1/backup-destination/verifications', {
        params: { header: idempotent() },
        body,
      });
      await reportChange(session, unwrap(answer).body, {
        wait: typeof wait === 'string' ? wait : isAwaited(options) && TIMEOUT_SECONDS,
      });
    });
}
