import { hasSecretResult } from '#libs/contracts';
import type { Command } from '../../fleet/commands/command.js';
import type { CommandView } from './command.dto.js';
import { shownPayload } from '../../fleet/commands/payload-secrets.js';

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
      result: isWhole && !hasSecretResult(type) ? (outcome?.result ?? null) : null,
    },
  };
}
