/** Decides the course of a restore (ADR 0069). It does no I/O. */
import type { RestoreStepResult } from '#libs/contracts';
import type { RestoreHold } from '../../model/restore-holds.js';
import type { RestoreProgress, RestoreTerms, Step } from './site-restore.js';

export type StepOutcome = { readonly result: RestoreStepResult } | { readonly error: string };

const ATTEMPTS = 3;
const describeUnsaved = (part: string): string =>
  `The restored ${part} could not be backed up, so a recovery would bring back the replaced ones. Make an extra backup.`;
/** The warnings for the steps that a restore gives up after its last attempt. */
const GIVEN_UP: Partial<Record<Step, string>> = {
  finish: 'The replaced files still take space.',
  'resave-databases': describeUnsaved('databases'),
  'resave-files': describeUnsaved('files'),
};

const when = (condition: unknown, ...steps: Step[]): Step[] => (condition ? steps : []);

/** Single paths keep their replaced files in the site anyway, so the site need not wait for their backup. */
const savesBeforeHold = ({ files, databases }: RestoreTerms): boolean =>
  files?.paths !== undefined && databases === null;

/** The files are switched first, because that can be undone. The last step that changes something decides it all. */
export function planSteps(terms: RestoreTerms): Step[] {
  const { files, databases } = terms;
  const saving = [...when(databases, 'save-databases'), ...when(files, 'save-files')];
  return [
    ...when(files, 'stage'),
    ...(savesBeforeHold(terms) ? [...saving, 'hold' as const] : ['hold' as const, ...saving]),
    ...when(files, 'switch'),
    ...when(databases, 'load'),
  ];
}

/** Visitors must see neither restored files that may still be taken back, nor files with the wrong settings. */
export const chooseHold = ({ files, databases, settings }: RestoreTerms): RestoreHold =>
  files !== null && (databases !== null || settings !== null) ? 'closed' : 'paused';

export const changesConfiguration = ({ settings, revival, objects }: RestoreTerms): boolean =>
  settings !== null || revival !== undefined || objects !== undefined;

/** Whether the replaced data stays on the nodes, because no backup has all of it. */
export const keepsCopies = (terms: RestoreTerms, { saveProblem }: RestoreProgress): boolean =>
  saveProblem !== undefined || savesBeforeHold(terms);

/** Returns the progress after the current step has ended. */
export function advance(
  terms: RestoreTerms,
  progress: RestoreProgress,
  isHeld: boolean,
  outcome: StepOutcome,
): RestoreProgress {
  const [step, ...rest] = progress.steps;
  const { begunAt, failures = 0 } = progress;
  const ended = { ...progress, begunAt: undefined, commandId: undefined, failures: undefined, awaited: undefined };
  const commit = (from: RestoreProgress): RestoreProgress => ({
    ...from,
    steps: [
      ...when(terms.files, 'finish'),
      'release',
      ...when(terms.mail, 'mail'),
      // A recovery uses the newest backup, which until then has the data that the user has thrown away.
      ...when(terms.databases, 'resave-databases'),
      ...when(terms.files, 'resave-files'),
    ],
    isCommitted: true,
    error: undefined,
  });
  const abort = (error: string | undefined): RestoreProgress => ({
    ...ended,
    steps: [...when(terms.files, 'undo'), ...when(isHeld || terms.revival, 'release')],
    error,
    notes: [],
  });
  const goOn = (changes: Partial<RestoreProgress>): RestoreProgress => {
    const next = { ...ended, steps: rest, ...changes };
    if (step === 'save-files' && next.saveProblem !== undefined && !terms.mayKeepCopies)
      return abort('The present files could not be backed up, and the site is over its quota. Ask an operator.');
    return next;
  };
  const warn = (warning: string): Partial<RestoreProgress> => ({ warnings: [...progress.warnings, warning] });

  if ('result' in outcome) {
    const { notes = [], isComplete, wasLoaded } = outcome.result;
    if (step === 'settle' && wasLoaded !== true) return abort(progress.error);
    const saveProblem = progress.saveProblem ?? (isComplete === false ? 'incomplete' : undefined);
    const next = goOn({ notes: [...progress.notes, ...notes], saveProblem });
    const isDecisive = step === 'load' || step === 'settle' || (step === 'switch' && terms.databases === null);
    return isDecisive ? commit(next) : next;
  }
  const { error } = outcome;
  if (step === 'save-files' || step === 'save-databases')
    return goOn({
      saveProblem: 'failed',
      ...warn(`The replaced data could not be backed up, so it stays on the nodes. ${error}`),
    });
  // Whatever the error says, the server may have accepted the new contents just before it was lost.
  if (step === 'load') return { ...ended, steps: ['settle'], error };
  if (step === 'mail') return goOn({ error });
  const warning = step && GIVEN_UP[step];
  if (warning !== undefined && failures + 1 >= ATTEMPTS) return goOn(warn(`${warning} ${error}`));
  if (warning !== undefined || step === 'undo' || step === 'settle')
    return { ...ended, begunAt, failures: failures + 1 };
  return abort(error);
}

/** Says what the site has after the last step. */
export function describeEnd(terms: RestoreTerms, { isCommitted, savedAs, saveProblem }: RestoreProgress): string {
  const { site, backup, files, databases, settings } = terms;
  const paths = files?.paths === undefined ? 'files' : 'chosen paths';
  const parts = [...(files ? [paths] : []), ...(databases ? ['databases'] : []), ...(settings ? ['settings'] : [])];
  const list = new Intl.ListFormat('en-GB').format(parts);
  if (isCommitted !== true) return `Nothing was restored: the ${list} of ${site} are as they were before.`;
  const undo =
    saveProblem === 'failed' ? '' : ` What they replaced is in the backup ${savedAs}, so this restore can be undone.`;
  return `The ${list} of ${site} are now those of the backup ${backup}.${undo}`;
}
