import { DomainError, messageOf } from '#libs/errors';
import type { Site } from '../installation/site.js';

const TIMEOUT_MS = 120_000;

async function runAgent({ commands }: Site, ...args: string[]): Promise<string> {
  try {
    return (await commands.run({ program: 'directorate-agent', args, timeoutMs: TIMEOUT_MS })).stdout;
  } catch (cause) {
    const hint = 'Install the package directorate-agent on this host, then run this command again.';
    throw new DomainError('command-failed', messageOf(cause), { hint, cause });
  }
}

export async function assertAgentInstalled(site: Site): Promise<void> {
  await runAgent(site, '--version');
}

interface JoinOffer {
  readonly key: string;
  /** The name of the cluster that the host already belongs to. */
  readonly memberOf?: string | null;
}

/** Has the agent on this host create a join key. */
export async function createJoinOffer(site: Site): Promise<JoinOffer> {
  return JSON.parse(await runAgent(site, 'setup', '--json')) as JoinOffer;
}
