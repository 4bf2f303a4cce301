import type { ProgramUpdates } from '../daemons/program-updates.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { ShutdownStage, ShutdownStep } from './node-shutdown.js';

/**
 * The order in which a node gives up its work before it shuts down. No step needs the manager. The limits must add up
 * to less than `TimeoutStopSec` of directorate-shutdown.service.
 */
const STAGES = [
  { name: 'drain', limitSeconds: 45 },
  // The next director may not know the newest connections yet. After the drain, it picks the same server for them.
  // The reconciler still runs, because a director that also serves needs the virtual IPs on its loopback device next.
  { name: 'handOverAddresses', limitSeconds: 30 },
  // Requests wait while a store or database moves, so that happens after this node's own visitors have left.
  { name: 'handOverRoles', limitSeconds: 70 },
  // The start of a manager takes much CPU, which would prolong that wait if the same node gets all the roles.
  { name: 'handOverManager', limitSeconds: 45 },
  // A director keeps forwarding what a provider still routes to it.
  { name: 'awaitProviders', limitSeconds: 90 },
  // From here on, the reconciler would start again what the steps stop.
  { name: 'stopReconciler', limitSeconds: 30 },
  { name: 'stopServers', limitSeconds: 70 },
  { name: 'disconnectReplicas', limitSeconds: 30 },
  // This comes last, because a new holder passes the leadership to a voter that holds no role.
  { name: 'passLeadership', limitSeconds: 10 },
] as const;

/** The steps that one feature adds to each stage. */
export type ShutdownSteps = Partial<Record<(typeof STAGES)[number]['name'], readonly ShutdownStep[]>>;

export interface ShutdownParts {
  readonly features: readonly (object & { readonly shutdown?: ShutdownSteps })[];
  readonly reconciler: Pick<Reconciler, 'stop'>;
  readonly programUpdates: Pick<ProgramUpdates, 'stop'>;
}

export function shutdownStages({ features, reconciler, programUpdates }: ShutdownParts): ShutdownStage[] {
  const core: ShutdownSteps = {
    drain: [{ name: 'stop restarting updated programs', run: () => programUpdates.stop() }],
    stopReconciler: [{ name: 'stop applying the configuration', run: () => reconciler.stop() }],
  };
  const declared = [core, ...features.flatMap(({ shutdown }) => shutdown ?? [])];
  return STAGES.map(({ name, limitSeconds }) => ({
    limitSeconds,
    steps: declared.flatMap((steps) => steps[name] ?? []),
  }));
}
