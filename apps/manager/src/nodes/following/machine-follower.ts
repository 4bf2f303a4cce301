import { isDeepStrictEqual } from 'node:util';
import { Injectable, Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { readAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { EventsService } from '../../records/events/events.service.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import type { Machine, MachineChange } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { followAddresses, type Followed } from './follow-addresses.js';
import { moveMentions, moveServers } from './moved-addresses.js';
import { followNodeAddresses } from '../../load-balancing/addresses/node-addresses.js';

/** How long a node's reports must stay the same before a missing address counts as gone for good. */
const SETTLED_MS = 30_000;

/**
 * What a node last reported, since when it has reported the same values, and whether those values have been compared
 * with the node's database row.
 */
interface LastReported {
  readonly text: string;
  readonly since: number;
  readonly isCompared: boolean;
}

interface Difference extends Followed {
  readonly change: MachineChange;
  /** Descriptions of the changes, for the operation's title and its event. */
  readonly news: readonly string[];
}

/**
 * Updates a node's database row with the addresses and agent version that the node reports. The update is recorded as
 * an operation of the system. Everything that is derived from the row, such as the configuration documents for the
 * nodes, changes in the same transaction.
 */
@Injectable()
export class MachineFollower implements OnModuleInit, OnApplicationShutdown {
  private readonly logger = new Logger(MachineFollower.name);
  private readonly lastReported = new Map<string, LastReported>();
  private readonly running = new Map<string, Promise<void>>();

  constructor(
    private readonly news: ReportNews,
    private readonly machines: MachineRepository,
    private readonly changes: ChangesService,
    private readonly events: EventsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.news.listen((machineId, report) => this.onReport(machineId, report));
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all(this.running.values());
  }

  private onReport(machineId: string, report: MachineReport): void {
    if (this.running.has(machineId)) return;
    // A new certificate counts as a change, because the node may have joined again. Joining resets the node's row to
    // the facts collected during the join, so the row must be compared with the report again.
    const { agentVersion, addresses, sections, certificate } = report;
    const text = JSON.stringify([agentVersion, addresses, sections, certificate?.expiresAt]);
    const now = this.clock.now().getTime();
    const known = this.lastReported.get(machineId);
    const since = known?.text === text ? known.since : now;
    const isSettled = now - since >= SETTLED_MS;
    if (known?.text === text && (known.isCompared || !isSettled)) return;
    const work = this.updateFromReport(machineId, report, isSettled)
      .then(() => void this.lastReported.set(machineId, { text, since, isCompared: isSettled }))
      // A failed update is retried when the node's next report arrives.
      .catch((error: unknown) =>
        this.logger.warn(`Cannot update node ${machineId} from its report, will retry: ${messageOf(error)}`),
      )
      .finally(() => this.running.delete(machineId));
    this.running.set(machineId, work);
  }

  private async updateFromReport(machineId: string, report: MachineReport, isSettled: boolean): Promise<void> {
    const machine = await this.machines.find(machineId);
    if (machine?.state !== 'member') return;
    await noteCarried(this.transactor.reader, report);
    const seen = await this.differenceOf(this.transactor.reader, machine, report, isSettled);
    if (seen === null) return;
    const message = `${machine.name} ${seen.news.join(', and ')}.`;
    const subject = { type: 'node', id: machineId, name: machine.name } as const;
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'node.follow',
      title: message.slice(0, 200),
      work: async (tx) => {
        const before = (await this.machines.lock(tx, machineId)) ?? machine;
        const difference = await this.differenceOf(tx, before, report, isSettled);
        if (difference === null) return { subject, before: null, after: null, object: before };
        const object = await this.machines.change(tx, machineId, difference.change);
        await moveServers(tx, machineId, difference.moves);
        await followNodeAddresses(tx, object, difference.moves);
        await moveMentions(tx, difference.moves);
        return { subject, before: audited(before), after: audited(object), object };
      },
      announce: async (tx) => {
        await this.events.record(tx, { type: 'node-changed', severity: 'info', subject, message });
        return 0;
      },
    });
  }

  private async differenceOf(
    tx: EntityManager,
    machine: Machine,
    report: MachineReport,
    isSettled: boolean,
  ): Promise<Difference | null> {
    const virtualIps = await readAddresses(tx, 'virtual-ip');
    const servers = await rowsOf<{ address: string }>(
      tx,
      'SELECT address FROM real_server WHERE node_id = $1 UNION SELECT address FROM address WHERE node_id = $1',
      [machine.id],
    );
    const followed = followAddresses(machine.addresses, report.addresses, {
      reserved: new Set(virtualIps.map(({ address }) => address)),
      onDevices: onDevicesOf(machine),
      served: new Set(servers.map(({ address }) => address)),
      isSettled,
      overlay: (await readCluster(tx)).overlay,
    });
    const isElsewhere = JSON.stringify(followed.addresses) !== JSON.stringify(machine.addresses);
    const { agentVersion, sections = [] } = report;
    const isOtherRelease = machine.facts !== null && machine.facts.agentVersion !== agentVersion;
    const isOtherReader = machine.facts !== null && !isDeepStrictEqual(machine.facts.sections ?? [], sections);
    if (!isElsewhere && !isOtherRelease && !isOtherReader) return null;
    const facts = machine.facts && {
      ...machine.facts,
      agentVersion,
      sections,
      links: linksAfter(machine.facts.links, followed),
    };
    return {
      ...followed,
      change: { addresses: followed.addresses, facts },
      news: [
        ...(isElsewhere ? [addressNews(machine, followed)] : []),
        ...(isOtherRelease ? [`now runs agent version ${agentVersion}`] : []),
        ...(isOtherReader && !isOtherRelease ? ['has reported which configuration sections its agent supports'] : []),
      ],
    };
  }
}

/**
 * Records that a director holds these virtual IPs. From then on, the addresses are no longer checked for conflicts with
 * other hosts, even if they move to another director.
 */
async function noteCarried(tx: EntityManager, { addresses }: MachineReport): Promise<void> {
  const carried = addresses.filter(({ managed, device }) => managed && device !== 'lo').map(({ address }) => address);
  if (carried.length === 0) return;
  await tx.query(
    'DELETE FROM unasked_address USING address WHERE address.id = address_id AND address.address = ANY ($1)',
    [carried],
  );
}

/**
 * Returns the node's known addresses that were seen on a network device. An address with a network prefix can only have
 * come from a device. A host address (/32 or /128) counts only if it is listed among the node's recorded network
 * interfaces.
 */
function onDevicesOf({ addresses, facts }: Machine): Set<string> {
  const hosts = new Set((facts?.links ?? []).flatMap((link) => link.addresses.map(({ address }) => address)));
  const isHost = (address: string, length: number): boolean => length === (address.includes(':') ? 128 : 32);
  return new Set(
    addresses
      .filter(({ address, prefixLength }) => !isHost(address, prefixLength) || hosts.has(address))
      .map(({ address }) => address),
  );
}

type Links = NonNullable<Machine['facts']>['links'];

const linksAfter = (links: Links, { moves }: Followed): Links =>
  links.map((link) => ({
    ...link,
    addresses: link.addresses.map((one) => ({ ...one, address: moves.get(one.address) ?? one.address })),
  }));

function addressNews({ addresses }: Machine, { addresses: next, moves }: Followed): string {
  const moved = [...moves].map(([from, to]) => `moved from ${from} to ${to}`);
  if (moved.length > 0) return moved.join(', and ');
  const list = next.map(({ address, prefixLength }) => `${address}/${prefixLength}`).join(', ');
  return `now has these addresses: ${list || 'none'} (before: ${addresses.map(({ address }) => address).join(', ')})`;
}

const audited = ({ addresses, facts }: Machine): object => ({ addresses, agentVersion: facts?.agentVersion ?? null });
