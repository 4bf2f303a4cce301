import { z } from 'zod';
import type { AgentConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { askAgent } from '../control/control-server.js';

const outcome = z.object({ refusal: z.string().nullable() });

/** Lets writer roles go on with this voter alone. It needs no manager, which may have been on the machine that died. */
export async function voteAlone({ controlSocket }: AgentConfig, isOtherOff: boolean): Promise<string> {
  if (!isOtherOff) {
    throw new DomainError(
      'conflict',
      'If another voter still runs behind a cut cable, two servers will write at once.',
      {
        hint: 'Make sure that every other voter is switched off, then run it again with --other-is-off.',
      },
    );
  }
  const answer = await askAgent(controlSocket, 'POST', '/vote-alone');
  if (answer === null) {
    throw new DomainError('unavailable', 'The agent does not run.', { hint: 'systemctl start directorate-agent' });
  }
  const { refusal } = outcome.parse(answer);
  if (refusal !== null) throw new DomainError('conflict', refusal);
  return 'This server votes alone, and takes the roles that it is ready for. A voter that returns joins it by itself.\n';
}
