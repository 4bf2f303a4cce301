import type { CheckEngineOptions, Dialer } from '#libs/checks';
import type { MachineReport, MachineState, WriterRoleKind } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { type Host, KernelGate } from '#libs/host';
import { type RoleDriver, RoleElector } from '#libs/redundancy';
import type { RunningProgram } from '../daemons/running-program.js';
import type { ServiceCatalogue } from '../daemons/service-catalogue.js';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { ServiceStatus } from '../daemons/supervised-program.js';
import type { Membership } from '../identity/identity.js';
import { LoadClient } from '../load-balancing/load/load-client.js';
import type { MachinePart } from '../machine-state/part.js';
import type { EffectSink } from '../machine-state/pending-effects.js';
import type { OwnAddress } from '../machine/machine-facts.js';
import { answersPing, isNodeSilent } from '../shared/answers-ping.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import type { StateDirectory } from '../shared/state-directory.js';
import type { StoreStates } from '../storage/store-states.js';
import { composeArbiter } from './arbiter/compose-arbiter.js';
import { InstalledEtcd } from './arbiter/installed-etcd.js';
import { describeLostMajority } from './arbiter/lost-majority.js';
import { SMPP_KEEPALIVE } from './heartbeats/gateway-ways.js';
import { Heartbeats, type HeartbeatWay } from './heartbeats/heartbeats.js';
import { SmsPartnerPart } from './heartbeats/sms-partner.part.js';
import { IdentityChecks } from './identity/identity-checks.js';
import { IdentityDriver } from './identity/identity-driver.js';
import type { ManagerPair } from './manager-pair/compose-manager-pair.js';
import { FenceWatch } from './partnership/fence-watch.js';
import { PartnershipPart } from './partnership/partnership.part.js';
import { Watchdog } from './partnership/watchdog.js';
import { askCandidate } from './roles/ask-candidate.js';
import { GapMeter } from './roles/gap-meter.js';
import type { RoleFilter } from './roles/hand-over-roles.js';
import { RestartNoteFile } from './roles/restart-note-file.js';
import { SegmentChecks } from './roles/segment-checks.js';
import { WriterRolesPart } from './roles/writer-roles.part.js';
import { StandbyDataNode } from './standby-data/standby-data-node.js';

export interface RedundancyContext {
  readonly host: Host;
  readonly dialer: Dialer;
  readonly probe: CheckEngineOptions['probe'];
  readonly folder: StateDirectory;
  readonly bootId: string;
  readonly watchdogPath: string;
  readonly member: () => Membership | null;
  readonly managerPair: ManagerPair;
  readonly storeStates: StoreStates;
  /** Returns the drivers that the other features declare. */
  readonly roleDrivers: () => Record<Exclude<WriterRoleKind, 'identity' | 'manager'>, RoleDriver>;
  readonly services: ServiceSupervisor;
  readonly catalogue: ServiceCatalogue;
  readonly effects: EffectSink;
  readonly document: () => MachineState | null;
  /** The network device on the cluster's segment. */
  readonly device: () => string;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
  readonly onService: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
  readonly onChange: () => void;
}

/** The agent's writer roles, which only one node may hold at a time, and the arbiter that decides which node. */
export interface Redundancy extends Pick<RoleElector, 'confirmTerms' | 'releaseAbandonedRoles'> {
  readonly parts: readonly MachinePart[];
  readonly gate: Pick<KernelGate, 'isGuarded' | 'opened'>;
  readonly identities: Pick<IdentityDriver, 'wants'>;
  readonly standbyData: StandbyDataNode;
  load(): Promise<void>;
  stop(): Promise<void>;
  /** Stops, but leaves the roles that are active here to the next agent process. */
  stopForRestart(): Promise<void>;
  handOverRoles(isChosen: RoleFilter): Promise<void>;
  /** Hands over the identities that have directories, while their successors can still fetch the last changes. */
  handOverData(): Promise<void>;
  passLead(): Promise<void>;
  programs(): Promise<RunningProgram[]>;
  testFence(): Promise<void>;
  voteAlone(): Promise<void>;
  /** Null if this node reaches a majority of the voters, or knows of none. */
  describeLostMajority(): string | null;
  readEtcdVersion(): Promise<string | undefined>;
  report(): Pick<MachineReport, 'arbiter' | 'writerRoles' | 'standbyData' | 'managerPair' | 'smsPartner'>;
}

function heartbeatWays({ dialer, member }: RedundancyContext): [ping: HeartbeatWay, ...HeartbeatWay[]] {
  const agents = new LoadClient(member, 3000);
  return [
    { kind: 'icmp', everyMs: 1000, probe: ({ address }) => answersPing(dialer, address) },
    SMPP_KEEPALIVE,
    // HTTP heartbeats are infrequent because each needs a TLS handshake.
    {
      kind: 'http',
      everyMs: 15_000,
      probe: ({ agentPort: port, ...path }) =>
        port === undefined ? null : agents.fetchLoad({ ...path, port }).then(({ ok }) => ok),
    },
  ];
}

export function composeRedundancy(context: RedundancyContext): Redundancy {
  const { host, folder, services, managerPair, clock, log, onChange } = context;
  const machineId = (): string | undefined => context.member()?.machineId;
  const etcd = new InstalledEtcd(host.commands, clock);
  const readEtcdVersion = (): Promise<string | undefined> => etcd.readVersion();
  const arbiter = composeArbiter({ ...context, readEtcdVersion });
  const fences = new FenceWatch(host.commands, () => arbiter.voter.hearsOthers(), clock);
  const partnership = new PartnershipPart({
    voter: arbiter.voter,
    fences,
    watchdog: new Watchdog(context.watchdogPath, log, context.host.modules),
    ping: (address) => answersPing(context.dialer, address),
    ownAddresses: context.ownAddresses,
    leaseId: () => roles.leaseId(),
    clock,
    log,
  });
  const gate = new KernelGate(host.network, host.commands, context.device);
  const baseAddresses = (): OwnAddress[] =>
    context.ownAddresses().filter(({ device, address }) => device !== 'lo' && !gate.isGuarded(address));
  const ways = heartbeatWays(context);
  const heartbeats = new Heartbeats(ways, clock, onChange);
  const smsPartner = new SmsPartnerPart(ways[0], clock, onChange);
  const gaps = new GapMeter(baseAddresses, clock);
  const checks: SegmentChecks = new SegmentChecks({
    network: host.network,
    baseAddresses,
    machineId,
    heartbeats: () => heartbeats.report(),
    isSilent: (addresses) => isNodeSilent(context.dialer, addresses, context.ownAddresses()),
    nodesWithoutLink: (role) => roles.nodesWithoutLink(role),
    isAssigned: (address) =>
      context.ownAddresses().some((one) => one.device !== 'lo' && canonicalAddress(one.address) === address),
    repairAddresses: () => roles.repair(),
    clock: context.clock,
  });
  const standbyData: StandbyDataNode = new StandbyDataNode({
    ...context,
    commands: host.commands,
    isHeld: (roleId) => identities.isHeld(roleId),
    observeRoles: () => roles.report() ?? [],
    settle: (names) => services.settle(names),
  });
  const identities: IdentityDriver = new IdentityDriver({
    copies: standbyData,
    stores: {
      states: context.storeStates,
      nameFor: (id) => context.document()?.sections?.identityStores?.find(({ roleId }) => roleId === id)?.store,
    },
    services,
    checks: new IdentityChecks(context),
    clock,
    machineId,
    roles: () => roles.roles(),
  });
  const createDrivers = (): Record<string, RoleDriver> => {
    const drivers = { ...context.roleDrivers(), identity: smsPartner.around(identities), manager: managerPair.driver };
    return Object.fromEntries(Object.entries(drivers).map(([kind, driver]) => [kind, checks.around(driver)]));
  };
  const roles: WriterRolesPart = new WriterRolesPart({
    folder,
    gate,
    heartbeats,
    gaps,
    effects: context.effects,
    leadElsewhere: (avoidedIds) => arbiter.leadElsewhere(avoidedIds),
    noteFile: new RestartNoteFile(folder, context.bootId, clock),
    makeElector: (ownId, restartNote) =>
      new RoleElector({
        machineId: ownId,
        restartNote,
        onInherit: (role) => identities.inherit(role),
        store: arbiter.store,
        gate,
        drivers: createDrivers(),
        // The drivers of the manager, of stores, of databases and of mail limit their own stops.
        killers: { identity: (role) => identities.kill(role) },
        clock,
        lacksWitness: () => partnership.lacksWitness(),
        askCandidate: (candidate, terms, timeoutMs) => askCandidate(context.member(), candidate, terms, timeoutMs),
        aloneBy: () => arbiter.aloneBy(),
        deadPortLagMs: (role) => checks.deadPortLagMs(role),
        hasNoLink: (role) => checks.hasNoLink(role),
        unservedMs: ({ kind }) => (kind === 'manager' ? managerPair.driver.unservedMs() : null),
        gapMs: (role) => gaps.measureGapMs(role),
        onMeasured: onChange,
        onEvent: ({ role, state, epoch, reason }) => {
          log.info('a role changed its state', { role: role.name, state, epoch, reason });
          onChange();
        },
      }),
  });
  let holderIds: string[] = [];
  // The last known holders are kept, because the roles are no longer observed at the end of a shutdown.
  const readHolderIds = (): string[] =>
    (holderIds = roles.report()?.flatMap(({ holderId }) => holderId ?? []) ?? holderIds);
  const handOverRoles = async (isChosen: RoleFilter): Promise<void> => {
    for (const reason of await roles.handOver(isChosen, clock))
      log.warn('the shutdown continues although a successor has not caught up', { reason });
    await standbyData.waitForSuccessors();
    readHolderIds();
  };
  return {
    parts: [arbiter.part, partnership, managerPair.part, smsPartner, roles],
    gate,
    identities,
    standbyData,
    load: async () => {
      await Promise.all([arbiter.load(), managerPair.load(), roles.load(), standbyData.load()]);
    },
    stop: () =>
      roles
        .stop()
        .then(() => standbyData.stop())
        .then(() => partnership.stop()),
    stopForRestart: async () => {
      const isKept = await roles.stopForRestart();
      await standbyData.stop();
      if (!isKept) return partnership.stop();
      // The casting vote stays here, so that the partner may still fence this node if it dies.
      await partnership.reconcile(null);
      log.info('the writer roles keep running, and wait for the next agent');
    },
    handOverRoles,
    handOverData: async () => {
      const roleIds = standbyData.listHeldRoleIds();
      if (roleIds.length === 0) return;
      await handOverRoles(({ id }) => roleIds.includes(id)).catch((error: unknown) =>
        log.warn('handing the identities over failed', { error: messageOf(error) }),
      );
    },
    passLead: () => arbiter.part.passLead(readHolderIds()),
    programs: async () => [...(await arbiter.part.programs(readHolderIds())), ...(await managerPair.programs())],
    readEtcdVersion,
    confirmTerms: (holderId, terms) => roles.confirmTerms(holderId, terms),
    releaseAbandonedRoles: () => roles.releaseAbandonedRoles(),
    testFence: () => fences.test(),
    voteAlone: () => arbiter.part.voteAlone(),
    describeLostMajority: () => {
      const seen = arbiter.report();
      if (seen === undefined) return null;
      const { section, machineId: ownId } = arbiter.part.known();
      return describeLostMajority(section.voters, ownId, seen);
    },
    report: () => {
      const [seen, writerRoles] = [arbiter.report(), roles.report()];
      const copies = standbyData.report();
      return {
        ...(seen === undefined
          ? {}
          : {
              arbiter: { ...seen, ...partnership.report(), heartbeats: [...seen.heartbeats, ...heartbeats.report()] },
            }),
        ...(writerRoles === undefined ? {} : { writerRoles }),
        ...(copies === undefined ? {} : { standbyData: copies }),
        ...managerPair.report(),
        ...smsPartner.report(),
      };
    },
  };
}
