import type { MachineState } from '#libs/contracts';
import { affectsChanges, selectWarnings } from '../machine-state/changed-concerns.js';
import type { PartWarning } from '../machine-state/part.js';
import type { Delay, PendingEffects } from '../machine-state/pending-effects.js';
import type { Reconciler, ReconcilerState } from '../machine-state/reconciler.js';
import { CommandFailed } from '../shared/command-errors.js';
import { oneLine } from '../shared/one-line.js';

const PENDING_MAX = 5;

export interface ApplyingParts {
  readonly reconciler: Pick<Reconciler, 'wake' | 'state'>;
  readonly effects: PendingEffects;
}

type AppliedDocument = Pick<MachineState, 'revision' | 'listHashes'> &
  Pick<ReconcilerState, 'appliedRevision' | 'steps' | 'failures'> & { readonly pending?: readonly string[] };

/**
 * Applies the document that has just replaced `before`, and waits until clients get its changes. `pending` says what
 * they do not get yet. `onWait` is called before a wait, so that the node's other commands can run meanwhile.
 */
export async function applyDocument(
  { reconciler, effects }: ApplyingParts,
  before: MachineState | null,
  document: MachineState,
  onWait: () => void,
): Promise<AppliedDocument> {
  const isInTheWay = affectsChanges(before, document);
  const listWarnings = (): PartWarning[] => selectWarnings(reconciler.state().warnings, before, document);
  const findAwaited = (): PartWarning | undefined => listWarnings().find(({ isPending }) => isPending === true);
  const reconcile = async (): Promise<AppliedDocument> => {
    const { appliedRevision, failures, steps } = await reconciler.wake();
    const result = { revision: document.revision, appliedRevision, steps, failures, listHashes: document.listHashes };
    const failure = failures.find((one) => one.isPending !== true && isInTheWay(one));
    if (failure === undefined) return result;
    const { subject, message } = failure;
    throw new CommandFailed('apply-failed', `${subject}: ${message}`, { ...result, failedSubject: subject });
  };

  let result = await reconcile();
  const awaited = findAwaited();
  if (awaited !== undefined) effects.expect(awaited.message, () => findAwaited() === undefined);
  const delays: Delay[] = [];
  if (!effects.isIdle) {
    onWait();
    delays.push(...(await effects.waitForAll()));
    // A start or a change of a database can have failed meanwhile.
    result = await reconcile();
  }
  const former = delays.find(({ isReload }) => isReload) ?? listWarnings().find(({ isRefusal }) => isRefusal);
  if (former !== undefined)
    throw new CommandFailed('apply-failed', `${former.message} Clients still get the former state.`, result);
  const problems = [...result.failures.filter(isInTheWay), ...listWarnings(), ...delays].map(({ message }) => message);
  const pending = [...new Set(problems)].slice(0, PENDING_MAX).map((one) => oneLine(one, 500));
  return pending.length === 0 ? result : { ...result, pending };
}
