import type { MachineState } from '#libs/contracts';
import { selectWarnings } from '../machine-state/changed-concerns.js';
import type { MachinePart } from '../machine-state/part.js';

/** Applies the document, and returns the part's warnings for the operation that has replaced `before` with it. */
export async function listWarnings(
  part: Pick<MachinePart, 'reconcile'>,
  document: MachineState,
  before: MachineState | null = null,
): Promise<string[]> {
  const { warnings = [] } = await part.reconcile(document);
  return selectWarnings(warnings, before, document).map(({ message }) => message);
}
