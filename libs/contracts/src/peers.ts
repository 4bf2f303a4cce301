/**
 * The version of the messages between manager and agent that this release reads: 4 is release 0.4, and 5 is 0.5. A peer
 * skips unknown fields, but rejects unknown enum values, command types and report kinds.
 *
 * Send something new only to a peer that reads at least the version which introduced it. The manager finds an agent's
 * version with `messagesVersionOf`; an agent finds the manager's version in the field `messages` of its document.
 */
export const MESSAGES_VERSION = 5;

/** The oldest release whose programs work together with this one. The packages' `preinst` names it too. */
export const OLDEST_PEER_RELEASE = '0.4';

/** Matches the versions before `OLDEST_PEER_RELEASE`. PostgreSQL evaluates this pattern too. */
export const UNSUPPORTED_VERSIONS = /^0\.[0-3]\./;

/** While this file is in the manager's state directory, unsupported agents do not stop the manager's upgrade. */
export const OLD_AGENTS_PERMISSION = `allow-agents-before-${OLDEST_PEER_RELEASE}`;

/** The version of the messages that an agent reads. An agent that has not reported counts as the oldest peer. */
export function messagesVersionOf(agentVersion: string | null | undefined): number {
  const [, major = 0, minor = 0] = /^(\d+)\.(\d+)\./.exec(agentVersion ?? '')?.map(Number) ?? [];
  return major > 0 || minor >= 5 ? 5 : 4;
}
