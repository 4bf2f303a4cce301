import { type CheckTrial, checkTrialResult, type TrialOutcome, type TrialServer } from '#libs/contracts';
import { ASK_PROVIDER } from '#libs/errors';
import type { Command } from '../../../fleet/commands/command.js';
import type { KnownMachine } from '../../../fleet/machines/machine-directory.js';
import { isFinished, type Operation } from '../../../records/operations/operation.js';
import type { CheckTrialView, TriedServerView, TrialState } from './check-trial.dto.js';
import { wordFor } from '../../../platform/actor/audience.js';

const STATES: Readonly<Record<TrialOutcome, TrialState>> = {
  passes: 'would-pass',
  fails: 'would-fail',
  'not-asked': 'not-asked',
};

const NO_RESULT = `There is no result. ${ASK_PROVIDER}`;

type Answer = Pick<TriedServerView, 'state' | 'reason' | 'checks'>;

/** Builds the API view of a trial. A reported result is used only if it matches the server that was requested. */
export function trialView(
  operation: Operation,
  command: Pick<Command, 'machineId' | 'machineName' | 'payload' | 'outcome'>,
  machines: readonly KnownMachine[],
): CheckTrialView {
  const { servers: asked } = command.payload as CheckTrial;
  const answers = answersOf(operation, command);
  const servers = asked.map(({ name, address, port }, index): TriedServerView => {
    const node = machines.find(({ addresses }) => addresses.includes(address));
    return { nodeId: node?.id ?? null, name, address, port, ...answers(address, port, index) };
  });
  return {
    id: operation.id,
    createdAt: operation.createdAt,
    finishedAt: operation.finishedAt,
    directorId: command.machineId,
    directorName: command.machineName,
    passing: servers.filter(({ state }) => state === 'would-pass').length,
    servers,
  };
}

function answersOf(
  operation: Operation,
  { machineName, outcome }: Pick<Command, 'machineName' | 'outcome'>,
): (address: string, port: number, index: number) => Answer {
  const all = (state: TrialState, reason: string) => (): Answer => ({
    state,
    reason: wordFor(reason, state === 'asking' ? 'There is no result yet.' : NO_RESULT),
    checks: [],
  });
  if (outcome === null) {
    if (!isFinished(operation.state)) return all('asking', `${machineName} has not answered yet.`);
    return all('not-asked', operation.error?.message ?? `${machineName} did not run the trial.`);
  }
  if (outcome.outcome !== 'succeeded') {
    return all('not-asked', `${machineName}: ${outcome.error?.message ?? `the command was ${outcome.outcome}`}`);
  }
  const parsed = checkTrialResult.safeParse(outcome.result);
  if (!parsed.success) return all('not-asked', `${machineName} sent a response that cannot be parsed.`);
  return (address, port, index) => {
    const found = parsed.data.servers[index];
    if (found?.address === address && found.port === port) return answerOf(found);
    return {
      state: 'not-asked',
      reason: wordFor(`${machineName} reported no result for this server.`, NO_RESULT),
      checks: [],
    };
  };
}

const answerOf = ({ outcome, reason, probes }: TrialServer): Answer => ({
  state: STATES[outcome],
  reason,
  checks: [...probes],
});
