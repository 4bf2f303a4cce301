import { finishAll } from '../shared/finish-all.js';

/** Lets the follower continue, and returns its outcome. */
type Release = () => Promise<void>;

export interface LeaderState {
  /** Resolves when the leader has called `release` or has succeeded. Rejects if the leader fails before that. */
  readonly released: Promise<void>;
  /** Is aborted when the leader fails. */
  readonly failed: AbortSignal;
}

/** Runs two tasks at once, of which the second has a step that must wait for the first. Returns when both have ended. */
export function overlap(
  leader: (release: Release) => Promise<void>,
  follower: (leaderState: LeaderState) => Promise<void>,
): Promise<void> {
  const failure = new AbortController();
  let letFollow: () => void;
  const released = new Promise<void>((resolve, reject) => {
    letFollow = resolve;
    failure.signal.addEventListener('abort', () => reject(failure.signal.reason as Error));
  });
  const following = follower({ released, failed: failure.signal });
  const leading = leader(() => {
    letFollow();
    return following;
  });
  leading.then(
    () => letFollow(),
    (error: unknown) => failure.abort(error),
  );
  return finishAll([leading, following, released]);
}
