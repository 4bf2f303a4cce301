import { DomainError, messageOf } from '#libs/errors';
import type { Finding } from '#libs/installation';
import type { Site } from '../installation/site.js';

const TIMEOUT_MS = 300_000;

async function runAgent({ commands }: Site, args: readonly string[], expectedExitCodes = [0]): Promise<string> {
  try {
    return (await commands.run({ program: 'directorate-agent', args, expectedExitCodes, timeoutMs: TIMEOUT_MS }))
      .stdout;
  } catch (cause) {
    const hint =
      'Install the package directorate-agent on this host, in the version of the manager, then run this command again.';
    throw new DomainError('command-failed', messageOf(cause), { hint, cause });
  }
}

export async function assertAgentInstalled(site: Site): Promise<void> {
  await runAgent(site, ['--version']);
}

/** Has the agent on this host check what only it knows: the kernel modules, ports and packages of its servers. */
export async function examineForHosting(site: Site): Promise<Finding[]> {
  const output = await runAgent(site, ['doctor', '--hosting', '--json'], [0, 1]);
  if (output !== '') return (JSON.parse(output) as { findings: Finding[] }).findings;
  throw new DomainError('command-failed', 'The agent could not check this host.', {
    hint: '"directorate-agent doctor --hosting" shows why.',
  });
}

interface JoinOffer {
  readonly key: string;
  /** The name of the cluster that the host already belongs to. */
  readonly memberOf?: string | null;
}

/** Has the agent on this host create a join key. */
export async function createJoinOffer(site: Site): Promise<JoinOffer> {
  return JSON.parse(await runAgent(site, ['setup', '--json'])) as JoinOffer;
}
