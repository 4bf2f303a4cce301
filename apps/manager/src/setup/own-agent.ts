import { DomainError, messageOf } from '#libs/errors';
import type { Site } from '../installation/site.js';

const TIMEOUT_MS = 120_000;

async function runAgent({ commands }: Site, ...args: string[]): Promise<string> {
  try {
    return (await commands.run({ program: 'directorate-agent', args, timeoutMs: TIMEOUT_MS })).stdout;
  } catch (cause) {
    const hint = 'Install the package directorate-agent on this host, then run setup again.';
    throw new DomainError('command-failed', messageOf(cause), { hint, cause });
  }
}

export async function assertAgentInstalled(site: Site): Promise<void> {
  await runAgent(site, '--version');
}

/** Has the agent on this host create a join key. */
export async function createJoinKey(site: Site): Promise<string> {
  return (JSON.parse(await runAgent(site, 'setup', '--json')) as { key: string }).key;
}
