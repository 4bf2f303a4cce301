import type { PackageSet } from '#libs/contracts';
import type { Host } from './layout.js';
import type { Goal, PlannedStep } from './run.js';

export const MAIL_PAUSE = 'Mail pauses for some seconds.';

export const step = (title: string, goal: Goal, impact?: string): PlannedStep => ({
  title,
  goal,
  ...(impact === undefined ? {} : { impact }),
});

export const when = <T>(isNeeded: boolean, ...items: T[]): T[] => (isNeeded ? items : []);

export const install = ({ id, name }: Host, sets: readonly PackageSet[]): PlannedStep =>
  step(`Install missing packages on ${name}`, { kind: 'packages', nodeId: id, sets });
