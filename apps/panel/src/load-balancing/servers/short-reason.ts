import type { Schemas } from '#libs/api-client/browser';

type Status = Pick<Schemas['RealServerStatusView'], 'reason' | 'answer'> & {
  readonly checks: readonly Pick<Schemas['ObservedCheck'], 'lastLatencyMs'>[];
};

/** Shortens the reason of a healthy server to a form such as `200, 3 ms`. Any other reason is returned in full. */
export function shortReason({ reason, answer, checks }: Status): string {
  if (answer === undefined) return reason;
  const latencyMs = checks[0]?.lastLatencyMs ?? null;
  return latencyMs === null ? answer : `${answer}, ${Math.ceil(latencyMs)} ms`;
}
