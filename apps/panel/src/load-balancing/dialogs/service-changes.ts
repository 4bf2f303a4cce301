import type { Schemas } from '#libs/api-client/browser';
import { buildCheck, type CheckDraft } from '../checks/checks.js';
import { buildPool, type PoolDraft } from '../checks/pool.js';
import type { Balancing } from '../inheritance.js';

type Spec = Schemas['VirtualServiceView']['spec'];
type Setting = Spec['overrides'][number];

/** The settings that a service can inherit, in the edit form. */
export interface InheritableDraft extends Balancing {
  /** Null is inherited. `kept` is the service's own setting, which the user has not touched. */
  readonly check: CheckDraft | 'kept' | null;
  readonly pool: PoolDraft | 'kept' | null;
}

export function toInheritableDraft({ policy, overrides, scheduler, persistence }: Spec): InheritableDraft {
  const own = <T>(setting: Setting, value: T): T | null => (overrides.includes(setting) ? value : null);
  return {
    policy,
    scheduler: own('scheduler', scheduler),
    persistence: own('persistence', persistence?.timeoutSeconds ?? 0),
    check: own('health', 'kept' as const),
    pool: own('pool', 'kept' as const),
  };
}

/** Builds a patch that names only what the user has changed. `shown` has the settings that the form started from. */
export function buildInheritableChanges(
  draft: InheritableDraft,
  spec: Spec,
  shown: Pick<Spec, 'health' | 'pool'>,
): Schemas['VirtualServiceSpecPatch'] {
  const opened = toInheritableDraft(spec);
  const { policy, scheduler, persistence, check, pool } = draft;
  const overrides = spec.overrides.filter((setting) => draft[setting === 'health' ? 'check' : setting] !== null);
  const timeout = { ...spec.persistence, timeoutSeconds: persistence ?? 0 };
  return {
    ...(policy !== opened.policy && { policy }),
    // Without this list, another policy would clear all overrides.
    ...((policy !== opened.policy || overrides.length < spec.overrides.length) && { overrides }),
    ...(scheduler !== null && scheduler !== opened.scheduler && { scheduler }),
    ...(persistence !== null &&
      persistence !== opened.persistence && { persistence: persistence === 0 ? null : timeout }),
    ...(check !== null && check !== 'kept' && { health: withFirstCheck(shown.health, check) }),
    ...(pool !== null && pool !== 'kept' && { pool: buildPool(pool, shown.pool) }),
  };
}

function withFirstCheck(
  health: Spec['health'],
  draft: CheckDraft,
): NonNullable<Schemas['VirtualServiceSpecPatch']['health']> {
  const first = buildCheck(draft);
  return { ...health, checks: [...(first === null ? [] : [first]), ...health.checks.slice(1)] };
}
