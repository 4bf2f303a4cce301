/** The smallest part of the tests that can be selected and that has a result of its own. */
export interface Unit {
  /** `TIER:NAME`, or the path of a spec file. */
  readonly id: string;
  readonly tier: string;
  /** The argument with which the tier's command selects the unit. */
  readonly name: string;
  /** Units of one group run in one process, and share its setup. */
  readonly group: string;
  /** The file that defines the unit. Like all paths here, it is relative to the checkout. */
  readonly file: string;
  /** The file that sets up the unit's group, if the unit's own file does not import it. */
  readonly entry?: string;
  /** The files and directories that the unit is meant to test. */
  readonly covers: readonly string[];
  /** The ids of the units that have to run before this one. */
  readonly needs: readonly string[];
  /** The id of a unit that should run first, because this one would wipe the disks from which it continues. */
  readonly yieldsTo?: string | undefined;
}
