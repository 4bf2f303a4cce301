import { VERSION } from '#libs/config';
import { messageOf } from '#libs/errors';
import type { CommandExecutor } from './commands/command-executor.js';
import type { CommandJournal } from './commands/command-journal.js';
import type { LeaveCluster } from './commands/leave-cluster.js';
import type { ControlServer } from './control/control-server.js';
import type { ProgramUpdates } from './daemons/program-updates.js';
import type { Feature, StopPhase } from './feature.js';
import type { CopyCheck } from './identity/copy-check.js';
import type { IdentityStore } from './identity/identity.store.js';
import type { DocumentStore } from './machine-state/document.store.js';
import type { Failure } from './machine-state/part.js';
import type { Reconciler } from './machine-state/reconciler.js';
import type { JoinServer } from './nodes/join/join-server.js';
import type { LocalPage } from './nodes/join/local-page.js';
import type { QueueConnection } from './queue/queue-connection.js';
import type { EventBuffer } from './reports/event-buffer.js';
import type { ReportOutbox } from './reports/report-outbox.js';
import type { Reporter } from './reports/reporter.js';
import type { Listeners } from './shared/listeners.js';
import type { Log } from './shared/log.js';
import type { StateDirectory } from './shared/state-directory.js';

export interface AgentParts {
  readonly directory: StateDirectory;
  readonly copyCheck: CopyCheck;
  readonly identity: IdentityStore;
  readonly documents: DocumentStore;
  readonly journal: CommandJournal;
  readonly events: EventBuffer;
  readonly features: readonly Feature[];
  readonly programUpdates: ProgramUpdates;
  readonly reconciler: Reconciler;
  readonly executor: CommandExecutor;
  readonly outbox: ReportOutbox;
  readonly reporter: Reporter;
  readonly queue: QueueConnection;
  readonly leaveCluster: LeaveCluster;
  readonly joinServer: JoinServer;
  readonly listeners: Listeners;
  /** Null if the local page is disabled. */
  readonly page: LocalPage | null;
  readonly control: ControlServer;
  readonly log: Log;
}

/**
 * How long a running command may continue when the agent is stopping. A command that is cut off ends as interrupted.
 */
const COMMAND_GRACE_MS = 5000;

/**
 * The whole agent. At startup it first applies the node's stored state, so that the node never has to wait for the
 * manager.
 */
export class Agent {
  private readonly stopping = new AbortController();

  constructor(private readonly parts: AgentParts) {}

  async start(): Promise<void> {
    const { parts } = this;
    await this.load();
    for (const { start } of parts.features) await start?.beforeApply?.();
    const applied = parts.reconciler.wake();
    parts.reconciler.start();
    for (const { start } of parts.features) start?.duringApply?.();
    await applied;
    await parts.executor.recover();
    if (parts.identity.member() !== null) {
      parts.outbox.event({
        event: 'agent-started',
        severity: 'info',
        subject: 'node agent',
        message: `Version ${VERSION} started`,
        steps: [],
      });
    }
    parts.queue.start();
    if (parts.copyCheck.reason() !== null) void this.resumeWhenDecided();
    parts.reporter.start();
    for (const { start } of parts.features) start?.afterApply?.();
    parts.programUpdates.start();
    await parts.listeners.open(parts.joinServer);
    if (parts.page !== null) await parts.listeners.open(parts.page);
    if (parts.identity.member()?.isLeaving === true) void this.resumeLeave();
    const { nodeId, member } = parts.identity.get();
    const about = { version: VERSION, nodeId, memberOf: member?.clusterId ?? null };
    const isReachable = parts.listeners.failures().every(({ subject }) => subject !== parts.joinServer.name);
    if (isReachable) parts.log.info('the agent is ready', about);
    else parts.log.error('the agent is running, but no manager can reach it', about);
  }

  /**
   * Stops the agent. The kernel keeps handling the cluster's traffic. Writer roles move to other nodes, unless another
   * agent is about to start here.
   */
  async stop({ isRestart = false } = {}): Promise<void> {
    const { parts } = this;
    const stopFeatures = (phase: StopPhase): Promise<unknown> =>
      Promise.all(parts.features.map(({ stop }) => stop?.[phase]?.({ isRestart })));
    this.stopping.abort();
    await stopFeatures('whileListening');
    await Promise.all([parts.joinServer.stop(), parts.page?.stop(), parts.control.stop(), parts.reporter.stop()]);
    await stopFeatures('loops');
    await parts.programUpdates.stop();
    await parts.executor.idle(COMMAND_GRACE_MS);
    await stopFeatures('afterCommands');
    await parts.reconciler.stop();
    await stopFeatures('roles');
    await stopFeatures('afterRoles');
    await parts.outbox.flushed();
    await Promise.all([stopFeatures('afterReports'), parts.queue.stop()]);
    await parts.journal.close();
    parts.log.info('the agent has stopped');
  }

  /** Leaves the cluster without starting the agent's services. Used when no agent is running. */
  async leaveAndStop(): Promise<{ wasMember: boolean; failures: readonly Failure[] }> {
    const { parts } = this;
    await this.load();
    const wasMember = parts.identity.member() !== null;
    parts.reconciler.start();
    const failures = wasMember ? await parts.leaveCluster.undo() : [];
    if (wasMember) await parts.leaveCluster.forget();
    await this.stop();
    return { wasMember, failures };
  }

  private async load(): Promise<void> {
    const { parts } = this;
    await parts.directory.prepare();
    await parts.control.start();
    await parts.identity.load();
    await parts.copyCheck.load();
    await Promise.all([
      parts.documents.load(),
      parts.journal.load(),
      parts.events.load(),
      ...parts.features.map(async (feature) => feature.load?.()),
    ]);
  }

  private async resumeWhenDecided(): Promise<void> {
    const { copyCheck, queue, reconciler, log } = this.parts;
    await copyCheck.decided(this.stopping.signal);
    if (this.stopping.signal.aborted) return;
    log.info('the admin has decided the identity of this node');
    queue.reconnect('this node accepts commands now');
    await reconciler.wake();
  }

  private async resumeLeave(): Promise<void> {
    try {
      const failures = await this.parts.leaveCluster.undo();
      // Finish only if the leave command has already succeeded. Otherwise the manager sends the command again, and the
      // node must still be a member to report the outcome as its last message.
      if (failures.length === 0 && this.parts.journal.hasSucceeded('node.leave'))
        await this.parts.leaveCluster.finish();
    } catch (error) {
      this.parts.log.error('leaving the cluster failed', { error: messageOf(error) });
    }
  }
}
