import type { MachineRole } from '#libs/domain';

/**
 * The version of the messages between manager and agent that this release reads.
 *
 * - 1, release 0.1: rejects a whole document or report that has one unknown field.
 * - 2, release 0.2: skips unknown fields, but rejects unknown enum values, command types and report kinds.
 * - 3, release 0.3.
 * - 4, release 0.4.
 * - 5, release 0.5.
 *
 * Send something new only to a peer that reads at least the version which introduced it. The manager finds an agent's version with
 * `messagesVersionOf`; an agent finds the manager's version in the field `messages` of its document.
 */
export const MESSAGES_VERSION = 5;

/** The first release that reads each version, newest first. */
const FIRST_RELEASES = [
  { major: 0, minor: 5, messages: 5 },
  { major: 0, minor: 4, messages: 4 },
  { major: 0, minor: 3, messages: 3 },
  { major: 0, minor: 2, messages: 2 },
] as const;

/** The version of the messages that an agent of this release reads. An unknown release counts as the oldest. */
export function messagesVersionOf(agentVersion: string | null | undefined): number {
  const match = /^(\d+)\.(\d+)\./.exec(agentVersion ?? '');
  if (match === null) return 1;
  const [major, minor] = [Number(match[1]), Number(match[2])];
  const release = FIRST_RELEASES.find(
    (first) => major > first.major || (major === first.major && minor >= first.minor),
  );
  return release?.messages ?? 1;
}

/** Earlier agents reject these roles. No agent needs to know them, because the sections of the same names say what to do. */
export const rolesForAgent = (roles: readonly MachineRole[]): MachineRole[] =>
  roles.filter((role) => role !== 'dns' && role !== 'mail');
