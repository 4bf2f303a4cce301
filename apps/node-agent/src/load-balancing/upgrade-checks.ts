import { messageOf } from '#libs/errors';
import { allowRunningChecks } from '#libs/host';
import type { FeatureContext } from '../context.js';

/** Records that the list is root's from now on. Without it, every restart would allow whatever the manager has sent. */
const MARKER = 'checks-listed';

type Context = Pick<FeatureContext, 'config' | 'directory' | 'document' | 'log'> & {
  readonly host: Pick<FeatureContext['host'], 'commands'>;
};

/**
 * At the first start of an agent that has a list of allowed checks, lists those that the former agent ran. Call it
 * before a new document can arrive.
 */
export async function listFormerChecks({ config, directory, document, host, log }: Context): Promise<void> {
  try {
    if ((await directory.read(MARKER)) !== null) return;
    const checks = (document()?.director?.virtualServices ?? []).flatMap(({ health, pool }) => [
      ...health.checks,
      ...pool.sorryServers.flatMap((server) => server.health?.checks ?? []),
    ]);
    const lines = await allowRunningChecks(host.commands, config.allowedChecksFile, checks);
    if (lines.length > 0)
      log.warn('listed the programs and files of existing health checks; review the list', {
        file: config.allowedChecksFile,
      });
    await directory.write(MARKER, '');
  } catch (error) {
    log.error('cannot list the programs and files of existing health checks', { error: messageOf(error) });
  }
}
