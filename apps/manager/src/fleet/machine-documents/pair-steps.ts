import type { ManagerPairSection } from '#libs/contracts';
import type { PlannedStep } from './section-steps.js';

/** What a machine does about the manager pair to come from one document to the next. */
export function pairSteps(before?: ManagerPairSection, after?: ManagerPairSection): PlannedStep[] {
  if (after === undefined || after.partner === null) return [];
  if (before?.id !== after.id) {
    const command = after.isFounder
      ? 'restart the manager on the database of the pair'
      : `put the manager's own keys aside, and follow the database of ${after.partner.name}`;
    return [{ command, reason: 'the manager pair is set up' }];
  }
  if (before.isEnding || !after.isEnding) return [];
  return [{ command: 'go on alone if it serves, else stop its database', reason: 'the manager pair is removed' }];
}
