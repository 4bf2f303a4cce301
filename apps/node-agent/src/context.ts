import { ulid } from 'ulid';
import { probe, type Dialer, type ProbeResult, type ProbeTarget } from '#libs/checks';
import type { AgentConfig } from '#libs/config';
import type { HealthCheckSpec, MachineState } from '#libs/contracts';
import { type Host, type OwnAddress, createProbeTools, ownAddresses } from '#libs/host';
import { createKeyAndCsr } from '#libs/pki';
import { CommandJournal } from './commands/command-journal.js';
import type { ServiceStatus } from './daemons/supervised-program.js';
import { CertificateRenewal } from './identity/certificate-renewal.js';
import { CopyCheck } from './identity/copy-check.js';
import { readBoard } from './identity/hardware.js';
import type { Membership } from './identity/identity.js';
import { IdentityStore } from './identity/identity.store.js';
import { DocumentStore } from './machine-state/document.store.js';
import { type MachineFacts, readMachineFacts, trackSegmentDevice } from './machine/machine-facts.js';
import { EventBuffer } from './reports/event-buffer.js';
import { ReportOutbox } from './reports/report-outbox.js';
import type { Clock } from './shared/clock.js';
import type { Log } from './shared/log.js';
import type { NewEvent } from './shared/new-event.js';
import { StateDirectory } from './shared/state-directory.js';
import { PendingEffects } from './machine-state/pending-effects.js';

/** The dependencies that differ between a real agent and an agent in a test. */
export interface AgentContext {
  readonly config: AgentConfig;
  readonly host: Host;
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
}

export interface Wakers {
  readonly wakeReporter: () => void;
  readonly wakeReconciler: () => void;
}

/** What every feature may use. */
export interface FeatureContext extends AgentContext, Wakers {
  readonly machine: MachineFacts;
  readonly bootId: string;
  readonly directory: StateDirectory;
  readonly documents: DocumentStore;
  readonly document: () => MachineState | null;
  readonly member: () => Membership | null;
  /** Whether this host's disk came from another host. If so, the agent must not act as that node. */
  readonly isCopy: () => boolean;
  readonly outbox: ReportOutbox;
  readonly effects: PendingEffects;
  /** Returns the network device on the cluster's segment. */
  readonly device: () => string;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly dialer: Dialer;
  readonly probe: (check: HealthCheckSpec, target: ProbeTarget) => Promise<ProbeResult>;
  /** Reports that a supervised program has changed its state. */
  readonly onService: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
}

/** Adds the state that only the agent's core may change. */
export interface CoreContext extends FeatureContext {
  readonly identity: IdentityStore;
  readonly renewal: CertificateRenewal;
  readonly copyCheck: CopyCheck;
  readonly journal: CommandJournal;
  readonly events: EventBuffer;
}

export async function createContext(agent: AgentContext, wakers: Wakers): Promise<CoreContext> {
  const { config, host, clock, log } = agent;
  const machine = await readMachineFacts();
  const directory = new StateDirectory(config.stateDir);
  const identity = new IdentityStore(directory, ulid);
  const renewal = new CertificateRenewal({
    makeKeyAndCsr: (machineId) => createKeyAndCsr({ machineId }),
    identity,
    clock,
    log,
  });
  const copyCheck = new CopyCheck({
    directory,
    network: host.network,
    ownAddresses,
    board: readBoard,
    clock,
    log,
    isMember: () => identity.member() !== null,
  });
  const documents = new DocumentStore(directory, log);
  const journal = new CommandJournal(directory);
  const events = new EventBuffer(directory, (error) =>
    log.error('cannot read or write the event file', { error: String(error) }),
  );
  const outbox = new ReportOutbox({ journal, events, clock, log });
  const tools = createProbeTools(host.commands, config.allowedChecksFile);
  return {
    ...agent,
    ...wakers,
    machine,
    bootId: machine.bootId,
    directory,
    identity,
    renewal,
    copyCheck,
    documents,
    journal,
    events,
    outbox,
    effects: new PendingEffects(clock),
    document: () => documents.current(),
    member: () => identity.member(),
    isCopy: () => copyCheck.reason() !== null,
    device: trackSegmentDevice(config.device, config.addresses),
    ownAddresses,
    dialer: tools.dialer,
    probe: (check, target) => probe(check, target, tools),
    onService: (status, former) => {
      if (former !== null) outbox.event(serviceEvent(status, former));
      wakers.wakeReporter();
    },
  };
}

function serviceEvent(status: ServiceStatus, former: ServiceStatus['state']): NewEvent {
  return {
    event: 'service-changed',
    severity: status.state === 'failed' ? 'error' : 'info',
    subject: `service ${status.name}`,
    message: `${former} → ${status.state}: ${status.detail}`,
    steps: [],
  };
}
