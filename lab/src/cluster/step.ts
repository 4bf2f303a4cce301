import type { Note } from './until.js';

/** Runs one step of starting the cluster, and shows its progress. */
export type Step = <T>(title: string, work: (note: Note) => Promise<T>) => Promise<T>;
