import { CONNECTION_SYNC_PORT } from '#libs/contracts';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { Dialer } from '#libs/checks';
import { canonicalAddress } from '#libs/domain';
import { AdvertListener, BackgroundProcesses, type Host, readConnections, sendSyncEntries } from '#libs/host';
import type { DocumentStore } from '../../machine-state/document.store.js';
import type { EffectSink } from '../../machine-state/pending-effects.js';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { ServiceStatus } from '../../daemons/supervised-program.js';
import { answersPing } from '../../shared/answers-ping.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { EventSink } from '../../shared/new-event.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { Adverts } from './adverts.js';
import { CatchUp } from './connections/catch-up.js';
import { ConnectionTable } from './connections/connection-table.js';
import { PeerChannel } from './connections/peer-channel.js';
import { FailoverPart } from './failover.part.js';
import { FailoverWatch } from './failover-watch.js';
import { PartitionCheck } from './partition-check.js';
import { ReceiveCheck } from './receive-check.js';
import { ReloadAnnouncer } from './reload-announcer.js';
import { RouterCheck } from './router-check.js';
import { type HeldAddress, RouterProbe } from './router-probe.js';
import { LifeSigns } from './life-signs.js';
import { addressesOf } from './shared-addresses.js';
import { SwitchLog } from './switch-log.js';

export interface FailoverContext {
  readonly host: Host;
  readonly dialer: Dialer;
  readonly folder: StateDirectory;
  readonly bootId: string;
  readonly documents: Pick<DocumentStore, 'current'>;
  /** The network device on the cluster's segment. */
  readonly device: () => string;
  readonly ownAddresses: () => readonly OwnAddress[];
  /** The addresses of the writer roles that this node serves. */
  readonly roleAddresses?: () => readonly string[];
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
  readonly outbox: EventSink;
  readonly effects: EffectSink;
  readonly onService: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
  readonly onChange: () => void;
  /** Called when this director has gained or lost virtual IPs. */
  readonly onMove: () => void;
}

/** The components that move shared virtual IPs between directors. */
export interface Failover {
  readonly part: FailoverPart;
  readonly watch: FailoverWatch;
  readonly routerCheck: RouterCheck;
  /** The shared virtual IPs that this director holds at this moment. */
  readonly listHeld: () => readonly OwnAddress[];
}

const PROGRAM = '/usr/sbin/keepalived';
/**
 * The directory for the files that the agent shares with keepalived. It is on tmpfs, because a heartbeat file is
 * written every second.
 */
const SIGNS = '/run/directorate-failover';
/**
 * The UDP port for requests between directors. It is the connection sync port, which firewalls between directors
 * already allow. The port is free for unicast, because the kernel binds it only on the multicast group.
 */
const PEER_PORT = CONNECTION_SYNC_PORT;

export function composeFailover(context: FailoverContext): Failover {
  const { host, folder, bootId, documents, device, ownAddresses, clock, log, random, outbox, onChange, onService } =
    context;
  // The hash keeps two agents on one host apart, since they have different state directories.
  const signs = new LifeSigns(join(SIGNS, createHash('sha256').update(folder.path).digest('hex').slice(0, 16)));
  const adverts = new Adverts((family) => new AdvertListener(family), clock, log);
  const part = new FailoverPart({
    adverts,
    folder: new StateDirectory(folder.pathOf('failover')),
    signs,
    program: PROGRAM,
    commands: host.commands,
    network: host.network,
    processes: new BackgroundProcesses(),
    ownAddresses,
    device,
    clock,
    random,
    bootId,
    effects: context.effects,
    onChange: onService,
    onReconfigured: () => void announcer.announceEverywhere(),
  });
  const announcer: ReloadAnnouncer = new ReloadAnnouncer({
    listHeld: () => listHeld(context, part),
    notifyPeers: () => channel.notifyReconfigured(),
    network: host.network,
    clock,
    log,
  });
  const receiveCheck = new ReceiveCheck({ network: host.network, ownAddresses });
  const ping = (address: string): Promise<boolean> => answersPing(context.dialer, address);
  const { table, channel } = composeConnections(context, part, announcer);
  const routerCheck = composeRouterCheck(context, part);
  const watch = new FailoverWatch({
    part,
    signs,
    receiveCheck,
    partitionCheck: new PartitionCheck({ part, network: host.network, ping, ownAddresses, clock, log }),
    routerCheck,
    adverts,
    table,
    channel,
    clock,
    log,
    outbox,
    onChange,
    onMove: context.onMove,
    catchUp: new CatchUp({ table, channel, clock, log }),
    switches: new SwitchLog({ signs, adverts, table, channel, clock, onChange }),
    isElsewhere: (held) => part.isHeldElsewhere(held),
    document: () => documents.current(),
  });
  return { part, routerCheck, watch, listHeld: () => listHeld(context, part) };
}

function listHeld({ documents }: FailoverContext, part: FailoverPart): readonly OwnAddress[] {
  const section = documents.current()?.sections?.failover;
  return section === undefined ? [] : part.carried(section);
}

function composeRouterCheck(context: FailoverContext, part: FailoverPart): RouterCheck {
  const { host, folder, documents, ownAddresses, roleAddresses, clock, onChange } = context;
  const held = (): HeldAddress[] => {
    const open = roleAddresses?.() ?? [];
    const ofRoles = ownAddresses().filter(
      ({ device, address }) => device !== 'lo' && open.includes(canonicalAddress(address)),
    );
    return [...listHeld(context, part), ...ofRoles].map((one) => ({
      address: canonicalAddress(one.address),
      port: part.portOf(one),
    }));
  };
  const probe = new RouterProbe(host.network, host.commands);
  return new RouterCheck({
    sections: () => documents.current()?.sections,
    held,
    probe,
    directory: folder,
    clock,
    onChange,
  });
}

function composeConnections(
  context: FailoverContext,
  part: FailoverPart,
  announcer: ReloadAnnouncer,
): { table: ConnectionTable; channel: PeerChannel } {
  const { host, documents, clock, log } = context;
  const table = new ConnectionTable({
    read: readConnections,
    send: sendSyncEntries,
    daemons: () => host.ipvs.daemons(),
    services: () => documents.current()?.director?.virtualServices ?? [],
    carried: () => new Set(listHeld(context, part).map(({ address }) => canonicalAddress(address))),
  });
  const channel = new PeerChannel({
    port: PEER_PORT,
    clock,
    log,
    onPeerReconfigured: () => void announcer.announceHeld(),
    answer: (question) => {
      if (question.kind === 'tell') return table.syncToPeers();
      const groups = documents.current()?.sections?.failover?.groups ?? [];
      return table.open(addressesOf(groups.filter(({ routerId }) => routerId === question.routerId)));
    },
  });
  return { table, channel };
}
