export type ObservedState = 'up' | 'degraded' | 'down' | 'unknown';
export type ShownState = ObservedState | 'applying';

/** The sort order of lists, with the states that need attention first. */
export const WORST_FIRST = ['down', 'unknown', 'degraded', 'applying', 'up'] as const satisfies readonly ShownState[];
export const troubleOf = ({ state, fresh }: { readonly state: ShownState; readonly fresh: boolean }): number =>
  WORST_FIRST.indexOf(fresh ? state : 'unknown');

/**
 * Returns the state to show. An object that is not up while a change is being applied is shown as `applying`, not as
 * failed. An object that is up is shown as up, even during a change.
 */
export const shownState = (status: { readonly state: ObservedState; readonly applying: object | null }): ShownState =>
  status.applying !== null && status.state !== 'up' ? 'applying' : status.state;

/** The state label beside the reason already says that a change is being applied. */
export const shownReason = (status: { readonly reason: string; readonly pending?: string }): string =>
  status.pending ?? status.reason;

const APPLYING_MS = 60_000;

/** Whether a change is so recent that nodes may still be applying it. */
export const isRecent = (at: string): boolean => Math.abs(Date.now() - Date.parse(at)) < APPLYING_MS;

interface WatchedNode {
  readonly spec: { readonly maintenance: boolean };
  readonly status: {
    readonly state: ObservedState;
    readonly fresh: boolean;
    readonly at: string | null;
    readonly membership: string;
  };
}

/** Whether a member used to report and has stopped. A node that has never reported is only unknown. */
export const hasGoneSilent = ({ status }: Pick<WatchedNode, 'status'>): boolean =>
  !status.fresh && status.at !== null && status.membership === 'member';

/**
 * The API calls a silent node `unknown`, because it may still be running. For the admin on call it is down, unless it
 * is in maintenance and expected to be off.
 */
export function shownNodeState(node: WatchedNode): ObservedState {
  if (node.status.fresh) return node.status.state;
  return hasGoneSilent(node) && !node.spec.maintenance ? 'down' : 'unknown';
}
