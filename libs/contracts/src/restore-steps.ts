import { z } from 'zod';
import { siteBackup, siteRestore } from './backups.js';
import { id } from './values.js';

/** The message version that introduced `backup.restore-step` and `isClosed`. */
export const RESTORE_STEPS_SINCE = 5;

/** One step of a restore that the manager drives (ADR 0069). Each can be repeated after an interruption. */
export const restoreStep = siteBackup.extend({
  restoreId: id,
  /**
   * - `stage`: fetch the files into a directory that the site cannot reach.
   * - `save`: back up the present files or databases under the name `backup`.
   * - `switch`: exchange the present files for the staged ones.
   * - `load`: replace the databases. Its success decides the whole restore.
   * - `settle`: report whether `load` has succeeded, and make sure that it cannot succeed later.
   * - `undo`: put the former files back, and delete the staged ones.
   * - `finish`: delete the former files, or move them into the site's directory.
   */
  step: z.enum(['stage', 'save', 'switch', 'load', 'settle', 'undo', 'finish']),
  /** The service of the site's databases. */
  serviceId: id.optional(),
  /** For each database that was removed after the backup, the id that it had then. The backup need not have it. */
  sourceIds: z.record(id, id).optional(),
  /** Without this, everything but the mail is restored. */
  paths: siteRestore.shape.paths,
  /** Whether a path that the backup lacks is removed from the site, instead of failing the restore. */
  removesMissing: z.boolean().optional(),
  /** Whether the replaced data stays on the node. */
  keepsCopies: z.boolean().optional(),
  discardsDamaged: z.boolean().optional(),
});

export const restoreStepResult = z.object({
  /** Of `save`: false if some of the data is not in the backup. */
  isComplete: z.boolean().optional(),
  /** Only the step `settle` sets this. */
  wasLoaded: z.boolean().optional(),
  /** Sentences for the user, which are true if the whole restore succeeds. */
  notes: z.array(z.string()).optional(),
});

export type RestoreStep = z.infer<typeof restoreStep>;
export type RestoreStepResult = z.infer<typeof restoreStepResult>;
