/** A second location that holds copies of the backups. */
export interface Copies {
  /** Copies a backup file to this location. The copy gets its final name only when it is complete. */
  add(file: string): Promise<void>;
  /** Lists all file names in the location, not only backups. */
  list(): Promise<string[]>;
  remove(names: readonly string[]): Promise<void>;
}
