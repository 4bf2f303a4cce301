import { readField } from './socket-fields.js';

/** After this many retransmissions in a row, TCP waits most of a second for the next, and twice as long each time. */
const STALLED_BACKOFF = 2;
/** A server that is only slow still acknowledges the mount checks, which come every few seconds. */
const STALLED_SILENCE_MS = 10_000;

/** Whether no connection in the output of `ss --tcp --info --oneline --no-header` has a peer that acknowledges data. */
export const areAllStalled = (listing: string): boolean =>
  listing
    .split('\n')
    .filter((line) => line.startsWith('ESTAB'))
    .every((line) => readField(line, 'backoff') >= STALLED_BACKOFF || readField(line, 'lastack') >= STALLED_SILENCE_MS);
