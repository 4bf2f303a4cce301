import { z } from 'zod';
import type { AgentConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { askAgent } from '../control/control-server.js';

const outcome = z.object({ refusal: z.string().nullable(), hasFreedRoles: z.boolean().default(false) });

/**
 * Lets writer roles continue with only this voter. Works without the manager, which may have been on the failed node.
 */
export async function voteAlone({ controlSocket }: AgentConfig, isOtherOff: boolean): Promise<string> {
  if (!isOtherOff) {
    throw new DomainError(
      'conflict',
      'If another voter is still running but cut off from the network, two servers will write at the same time.',
      {
        hint: 'Make sure that every other voter is switched off, then run it again with --other-is-off.',
      },
    );
  }
  const answer = await askAgent(controlSocket, 'POST', '/vote-alone');
  if (answer === null) {
    throw new DomainError('unavailable', 'The agent is not running.', { hint: 'systemctl start directorate-agent' });
  }
  const { refusal, hasFreedRoles } = outcome.parse(answer);
  if (refusal !== null) throw new DomainError('conflict', refusal);
  if (hasFreedRoles)
    return 'The voters have a majority. This server now frees the roles that the unreachable nodes held.\n';
  return 'This server now votes alone and takes over the roles that it is ready for. A voter that returns rejoins automatically.\n';
}
