import type { Schemas } from '#libs/api-client/browser';
import { isSame } from '../../changes/differences.js';
import type { Health } from '../checks/health-form.js';
import type { Pool } from '../checks/pool-form.js';
import type { Balancing } from '../inheritance.js';

type Spec = Schemas['VirtualServiceView']['spec'];
type Setting = Spec['overrides'][number];

/** The settings that a service can inherit, in the edit form. Null is inherited. */
export interface InheritableDraft extends Balancing {
  /** These two belong to the scheduler and the persistence, and are inherited with them. */
  readonly schedulerFlags: Schemas['SchedulerFlag'][] | null;
  readonly persistenceOptions: Schemas['PersistenceSpec'] | null;
  readonly health: Health | null;
  readonly pool: Pool | null;
}

export function toInheritableDraft(spec: Spec): InheritableDraft {
  const own = <T>(setting: Setting, value: T): T | null => (spec.overrides.includes(setting) ? value : null);
  return {
    policy: spec.policy,
    scheduler: own('scheduler', spec.scheduler),
    schedulerFlags: own('scheduler', spec.schedulerFlags),
    persistence: own('persistence', spec.persistence?.timeoutSeconds ?? 0),
    persistenceOptions: own('persistence', spec.persistence),
    health: own('health', spec.health),
    pool: own('pool', spec.pool),
  };
}

function buildDefaultHealth({ protocol, port, ports }: Spec): Health {
  const hasTcpPort = ports?.some((range) => range.startsWith('tcp/')) ?? (protocol === 'tcp' && port !== 0);
  return { checks: hasTcpPort ? [{ kind: 'tcp' }] : [] };
}

/** Returns the health check and the pool rules that the service would have after saving. `policy` is the chosen one. */
export function findShownSettings(
  draft: InheritableDraft,
  spec: Spec,
  policy: Pick<Schemas['PolicyView'], 'spec'> | undefined,
): { health: Health; pool: Pool } {
  const isAsSaved = (setting: Setting): boolean =>
    policy === undefined || (draft.policy === spec.policy && !spec.overrides.includes(setting));
  return {
    health: draft.health ?? policy?.spec.health ?? (isAsSaved('health') ? spec.health : buildDefaultHealth(spec)),
    pool: draft.pool ?? policy?.spec.pool ?? (isAsSaved('pool') ? spec.pool : {}),
  };
}

/** Builds a patch that names only what the user has changed. */
export function buildInheritableChanges(draft: InheritableDraft, spec: Spec): Schemas['VirtualServiceSpecPatch'] {
  const opened = toInheritableDraft(spec);
  const isChanged = (...names: (keyof InheritableDraft)[]): boolean =>
    names.some((name) => !isSame(draft[name], opened[name]));
  const { policy, scheduler, schedulerFlags, persistence, persistenceOptions, health, pool } = draft;
  // A policy has no prefix length unless it was given one.
  const { prefixLength = null, ...options } = persistenceOptions ?? {};
  const overrides = spec.overrides.filter((setting) => draft[setting] !== null);
  return {
    ...(isChanged('policy') && { policy }),
    // Without this list, another policy would clear all overrides.
    ...((isChanged('policy') || overrides.length < spec.overrides.length) && { overrides }),
    ...(scheduler !== null &&
      isChanged('scheduler', 'schedulerFlags') && { scheduler, ...(schedulerFlags !== null && { schedulerFlags }) }),
    ...(persistence !== null &&
      isChanged('persistence', 'persistenceOptions') && {
        persistence:
          persistence === 0
            ? null
            : { ...options, ...(prefixLength !== null && { prefixLength }), timeoutSeconds: persistence },
      }),
    ...(health !== null && isChanged('health') && { health }),
    ...(pool !== null && isChanged('pool') && { pool }),
  };
}
