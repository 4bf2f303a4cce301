import type { Command } from '../../fleet/commands/command.js';
import type { CommandView } from './command.dto.js';
import { shownPayload } from '../../fleet/commands/payload-secrets.js';

/** These results can contain passwords or mail addresses, and reading a command needs no permission on any site. */
const PRIVATE_RESULTS: ReadonlySet<string> = new Set([
  'htaccess.examine',
  'cpanel.examine',
  'mail.examine-cpanel',
  'mail.list-queue',
  'mail.trace',
]);

/**
 * Builds the API view of a command. The payload and the result are included only if `isWhole` is true; lists omit them.
 */
export function toCommandView(command: Command, isWhole: boolean): CommandView {
  const { id, createdAt, operationId, type, machineId, machineName, payload, state, outcome } = command;
  const { attempts, supersededBy, sentAt, finishedAt } = command;
  return {
    id,
    createdAt,
    operationId,
    spec: {
      type,
      nodeId: machineId,
      nodeName: machineName,
      payload: isWhole && payload !== null ? shownPayload(type, payload as object) : null,
    },
    status: {
      state,
      attempts,
      supersededBy,
      sentAt,
      finishedAt,
      outcome: outcome?.outcome ?? null,
      error: outcome?.error ?? null,
      result: isWhole && !PRIVATE_RESULTS.has(type) ? (outcome?.result ?? null) : null,
    },
  };
}
