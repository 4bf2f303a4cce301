import { messageOf } from '#libs/errors';
import type { LeaveCluster } from '../commands/leave-cluster.js';
import type { LeaveRequest } from '../commands/leave-request.js';
import type { CoreContext } from '../context.js';
import type { ProgramUpdates } from '../daemons/program-updates.js';
import type { Redundancy } from '../redundancy/compose-redundancy.js';
import type { ManagerPair } from '../redundancy/manager-pair/compose-manager-pair.js';
import type { NodeShutdown } from '../shutdown/node-shutdown.js';
import { type RunningParts, runningStatus } from './agent-status.js';
import { type ControlActions, ControlServer } from './control-server.js';

interface ControlParts extends Pick<RunningParts, 'reconciler' | 'queue' | 'services' | 'storage' | 'listeners'> {
  readonly firewall: Pick<ControlActions, 'requestFirewallPlan'>;
  readonly redundancy: Pick<Redundancy, 'describeLostMajority' | 'releaseAbandonedRoles' | 'voteAlone'> & {
    readonly managerPair: ManagerPair;
  };
  readonly programUpdates: ProgramUpdates;
  readonly leaveCluster: LeaveCluster;
  readonly leaveRequest: LeaveRequest;
  readonly shutdown: NodeShutdown;
}

export function composeControl(context: CoreContext, parts: ControlParts): ControlServer {
  const { config, identity, log } = context;
  const { redundancy, programUpdates, leaveCluster, leaveRequest, shutdown } = parts;
  const lostMajority = (): string | null => redundancy.describeLostMajority();
  const actions: ControlActions = {
    status: () =>
      Promise.resolve(runningStatus({ ...context, ...parts, lostMajority, restartsNeeded: programUpdates.report() })),
    leave: async () => {
      if (identity.member() === null) return { wasMember: false, failures: [] };
      const failures = await leaveCluster.undo();
      await leaveCluster.forget();
      return { wasMember: true, failures };
    },
    askToLeave: () => Promise.resolve({ requestId: leaveRequest.submit() }),
    voteAlone: () =>
      redundancy.releaseAbandonedRoles()
        ? Promise.resolve({ refusal: null, hasFreedRoles: true })
        : redundancy
            .voteAlone()
            .then(() => null, messageOf)
            .then((refusal) => ({ refusal })),
    requestFirewallPlan: () => parts.firewall.requestFirewallPlan(),
    upgradePostgresql: () =>
      redundancy.managerPair.driver.upgradeDatabase().catch((error: unknown) => ({ failure: messageOf(error) })),
    prepareShutdown: () => shutdown.prepare(),
    leaveProgress: () => leaveRequest.progress(),
    stay: () => Promise.resolve({ requestId: leaveRequest.withdraw() }),
  };
  return new ControlServer(config.controlSocket, actions, log);
}
