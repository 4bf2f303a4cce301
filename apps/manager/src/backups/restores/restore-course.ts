/** Decides the course of a restore (ADR 0069). It does no I/O. */
import type { RestoreStepResult } from '#libs/contracts';
import { ASK_PROVIDER } from '#libs/errors';
import type { OperationFailure } from '../../records/operations/operation.js';
import type { RestoreHold } from '../../sites/model/restore-holds.js';
import type { RestoreProgress, RestoreTerms, Step } from './site-restore.js';

export type StepOutcome =
  | { readonly result: RestoreStepResult }
  | { readonly error: string; readonly forOwner?: string | undefined };

const ATTEMPTS = 3;
const OVER_QUOTA = 'The present files could not be backed up, and the site is over its quota. Ask an operator.';
const NOT_SERVED = 'Not all servers serve the site again yet.';
const KEEPS_TRYING = 'Check these nodes. They keep trying to serve the site, so do not restore it again.';
const START_AGAIN = 'This is not retried automatically. Fix the cause, and start it again.';
const describeUnsaved = (part: string): string =>
  `The restored ${part} could not be backed up, so a recovery would bring back the replaced ones. Make an extra backup.`;
/** The warnings for the steps that a restore gives up after its last attempt. */
const GIVEN_UP: Partial<Record<Step, string>> = {
  finish: 'The replaced files still take space.',
  'resave-databases': describeUnsaved('databases'),
  'resave-files': describeUnsaved('files'),
};

const when = (condition: unknown, ...steps: Step[]): Step[] => (condition ? steps : []);

/**
 * Whether the present files are backed up while the site still runs. That is safe for single paths, because the
 * replaced ones are also kept in the site's directory.
 */
const savesBeforeHold = ({ files, databases }: RestoreTerms): boolean =>
  files?.paths !== undefined && databases === null;

/**
 * Returns the steps up to the one whose success makes the restore final. The files are switched before the databases
 * are loaded, because only the switch can be undone.
 */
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

/**
 * Chooses how the site is stopped. `paused` still serves static files. `closed` serves nothing, so that visitors see
 * neither restored files that may still be taken back, nor files with the wrong settings.
 */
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
      // Back up the restored data. A recovery uses the newest backup, which would otherwise be that of the replaced
      // data.
      ...when(terms.databases, 'resave-databases'),
      ...when(terms.files, 'resave-files'),
    ],
    isCommitted: true,
    error: undefined,
  });
  const abort = (error: string | undefined, errorForOwner: string | undefined): RestoreProgress => ({
    ...ended,
    steps: [...when(terms.files, 'undo'), ...when(isHeld || terms.revival, 'release')],
    error,
    errorForOwner,
    notes: [],
  });
  const goOn = (changes: Partial<RestoreProgress>): RestoreProgress => {
    const next = { ...ended, steps: rest, ...changes };
    if (step === 'save-files' && next.saveProblem !== undefined && !terms.mayKeepCopies)
      return abort(OVER_QUOTA, OVER_QUOTA);
    return next;
  };
  const warn = (warning: string, cause: string): Partial<RestoreProgress> => ({
    warnings: [...progress.warnings, `${warning} ${cause}`],
    warningsForOwner: [...(progress.warningsForOwner ?? []), warning],
  });

  if ('result' in outcome) {
    const { notes = [], isComplete, wasLoaded } = outcome.result;
    if (step === 'settle' && wasLoaded !== true) return abort(progress.error, progress.errorForOwner);
    const saveProblem = progress.saveProblem ?? (isComplete === false ? 'incomplete' : undefined);
    const next = goOn({ notes: [...progress.notes, ...notes], saveProblem });
    const isDecisive = step === 'load' || step === 'settle' || (step === 'switch' && terms.databases === null);
    return isDecisive ? commit(next) : next;
  }
  const { error, forOwner: errorForOwner } = outcome;
  if (step === 'save-files' || step === 'save-databases')
    return goOn({
      saveProblem: 'failed',
      ...warn('The replaced data could not be backed up, so it stays on the servers.', error),
    });
  // The database server may have accepted the dumps just before the error, so `settle` asks it whether it did.
  if (step === 'load') return { ...ended, steps: ['settle'], error, errorForOwner };
  if (step === 'release') return goOn({ unserved: error });
  if (step === 'mail') return goOn({ error, errorForOwner });
  const warning = step && GIVEN_UP[step];
  if (warning !== undefined && failures + 1 >= ATTEMPTS) return goOn(warn(warning, error));
  if (warning !== undefined || step === 'undo' || step === 'settle')
    return { ...ended, begunAt, failures: failures + 1 };
  return abort(error, errorForOwner);
}

/** Returns the summary for the user: what was restored, or that nothing was. */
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

/** Returns the failure that follows the restore's `summary`, or null if the user has got what they asked for. */
export function describeFailure(summary: string, progress: RestoreProgress): OperationFailure | null {
  const { isCommitted, error, errorForOwner = ASK_PROVIDER, unserved } = progress;
  if (error === undefined && unserved === undefined) return null;
  const outcome = isCommitted === true && error !== undefined ? `${summary} The mail was not restored.` : summary;
  return {
    code: 'command-failed',
    message: [outcome, error, unserved].filter((sentence) => sentence !== undefined).join(' '),
    hint: error === undefined ? KEEPS_TRYING : START_AGAIN,
    forOwner: `${outcome} ${error === undefined ? `${NOT_SERVED} ${ASK_PROVIDER}` : errorForOwner}`,
  };
}
