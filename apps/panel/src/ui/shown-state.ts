export type ObservedState = 'up' | 'degraded' | 'down' | 'unknown';
export type ShownState = ObservedState | 'applying';

/** As lists have them: what needs somebody is on top. */
export const WORST_FIRST = ['down', 'unknown', 'degraded', 'applying', 'up'] as const satisfies readonly ShownState[];
export const troubleOf = ({ state, fresh }: { readonly state: ShownState; readonly fresh: boolean }): number =>
  WORST_FIRST.indexOf(fresh ? state : 'unknown');

/** What is only missing because a change is on its way is no trouble; what serves in spite of it is up. */
export const shownState = (status: { readonly state: ObservedState; readonly applying: object | null }): ShownState =>
  status.applying !== null && status.state !== 'up' ? 'applying' : status.state;

/** The reason beside the label, which says the first words already. */
export const shownReason = ({ reason }: { readonly reason: string }): string => reason.replace(/^Being applied: /, '');

const APPLYING_MS = 60_000;

/** Whether a change was made so lately that machines may still be taking it up. */
export const isRecent = (at: string): boolean => Math.abs(Date.now() - Date.parse(at)) < APPLYING_MS;
