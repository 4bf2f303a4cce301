import type { Schemas } from '#libs/api-client/browser';

export type Policy = Schemas['PolicyView'];

/** How a service is balanced. Null means the default policy, or that the setting comes from the policy. */
export interface Balancing {
  readonly policy: string | null;
  readonly scheduler: Schemas['Scheduler'] | null;
  /** In seconds. 0 turns persistence off. */
  readonly persistence: number | null;
}

export const findPolicy = (policies: readonly Policy[], name: string | null): Policy | undefined =>
  policies.find((policy) => (name === null ? policy.status.isDefault : policy.name === name));

export const persistenceOf = ({ persistence }: Balancing, policy: Policy | undefined): number =>
  persistence ?? policy?.spec.persistence?.timeoutSeconds ?? 0;
