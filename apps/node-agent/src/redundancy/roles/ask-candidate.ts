import { Agent } from 'node:https';
import { CONFIRM_TERMS_PATH, confirmTermsAnswer, type RoleCandidate, type TermToConfirm } from '#libs/contracts';
import { askAgent } from '../../identity/ask-agent.js';
import type { Membership } from '../../identity/identity.js';

/** A holder whose lease runs low asks five times a second. A TLS handshake for each request would slow both nodes. */
const agent = new Agent({ keepAlive: true, timeout: 3000 });

/** Asks another candidate to confirm this node's terms. All paths are tried at once, because one may be cut. */
export async function askCandidate(
  member: Membership | null,
  { machineId, addresses, agentPort: port }: Pick<RoleCandidate, 'machineId' | 'addresses' | 'agentPort'>,
  terms: readonly TermToConfirm[],
  timeoutMs: number,
): Promise<boolean[]> {
  if (member === null || port === undefined) return [];
  const body = { holderId: member.machineId, terms };
  const answer = await Promise.any(
    addresses.map((address) =>
      askAgent(member, { machineId, address, port }, CONFIRM_TERMS_PATH, timeoutMs, body, { agent }),
    ),
  );
  return confirmTermsAnswer.parse(JSON.parse(answer)).confirmed;
}
