import { z } from 'zod';
import type { AgentConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { askAgent } from '../control/control-server.js';

const outcome = z.union([z.object({ failure: z.string() }), z.object({ from: z.number(), to: z.number() })]);

/** Has the running agent move the manager pair's data to the newest installed PostgreSQL. */
export async function upgradePostgresql({ controlSocket, pairDir }: AgentConfig): Promise<string> {
  const answer = await askAgent(controlSocket, 'POST', '/upgrade-postgresql');
  if (answer === null) {
    throw new DomainError('unavailable', 'The agent is not running.', { hint: 'systemctl start directorate-agent' });
  }
  const result = outcome.parse(answer);
  if ('failure' in result) throw new DomainError('conflict', result.failure);
  const { from, to } = result;
  if (from === to) return `The manager's database already uses PostgreSQL ${to}, the newest installed version.\n`;
  return `The manager's database now uses PostgreSQL ${to}. The manager is starting, and a standby copies the new data.
The data of PostgreSQL ${from} is kept in ${pairDir}/postgres/kept.\n`;
}
