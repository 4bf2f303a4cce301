import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import {
  type IdentityData,
  type MachineState,
  type ObservedIdentityCopy,
  type ObservedStandbyData,
  type ObservedWriterRole,
  STANDBY_DATA_PATH,
  type WriterRole,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CommandRunner, DirectoryMirror } from '#libs/host';
import { nodeServerName } from '#libs/pki';
import type { ArbiterView, Term } from '#libs/redundancy';
import type { Membership } from '../../identity/identity.js';
import type { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import type { Clock } from '../../shared/clock.js';
import { CommandFailed, CommandRefused } from '../../shared/command-errors.js';
import type { Log } from '../../shared/log.js';
import { peerNames } from '../../shared/peer-names.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { refuse, SWITCHING } from '../../storage/copies/arrivals.js';
import { upgrade } from '../../storage/copies/copy-connection.js';
import { DataLedger } from './data-ledger.js';
import { DirectorySizes } from './directory-sizes.js';
import type { Source } from './source-record.js';
import { type ConnectOptions, StandbyData } from './standby-data.js';

const STALL_SECONDS = 30;
/** A longer copy continues in the background, so that it does not hold up other commands. */
const COMMAND_MS = 15_000;
/** How long a node that stops lets its successors fetch the last changes. */
const SUCCESSORS_MS = 60_000;
const POLL_MS = 100;
const KEEP_ALIVE_MS = 10_000;

export interface StandbyDataContext {
  readonly commands: CommandRunner;
  readonly folder: StateDirectory;
  readonly catalogue: ServiceCatalogue;
  readonly clock: Clock;
  readonly log: Log;
  readonly member: () => Membership | null;
  readonly document: () => MachineState | null;
  readonly settle: (services: readonly string[]) => Promise<unknown>;
  readonly isHeld: (roleId: string) => boolean;
  readonly observeRoles: () => readonly ObservedWriterRole[];
}

/** Connects the copies of identities to the node's document, roles, commands, HTTPS port and report. */
export class StandbyDataNode {
  private readonly data: StandbyData;
  private readonly ledger: DataLedger;
  private readonly sizes: DirectorySizes;
  private lastHolderError = '';

  constructor(private readonly context: StandbyDataContext) {
    const { folder, catalogue, clock, isHeld } = context;
    const shared = {
      root: folder.pathOf('standby-data'),
      mirror: new DirectoryMirror(context.commands),
      catalogue,
      clock,
    };
    this.ledger = new DataLedger(folder);
    this.sizes = new DirectorySizes({ ...shared, stateDir: folder.path });
    this.data = new StandbyData({
      ...shared,
      ledger: this.ledger,
      stallSeconds: STALL_SECONDS,
      isHeld,
      machineId: () => context.member()?.machineId,
      connect: (roleId, name, source, options) => this.connect(roleId, name, source, options),
      stopServices: (roleId) => context.settle([...(this.findRole(roleId)?.services ?? [])].reverse()),
      isShared: (data) => this.isShared(data),
    });
  }

  load(): Promise<void> {
    return this.ledger.load();
  }

  stop(): Promise<void> {
    return this.data.stopAll();
  }

  stopSending(): void {
    this.data.sender.stop();
  }

  /** Returns why this node cannot take over with the data that it has, or null. */
  async standBy(role: WriterRole, view: Omit<ArbiterView, 'epoch'>): Promise<string | null> {
    const data = this.find(role.id);
    if (data !== undefined) return this.data.standBy(data, view, this.isRegular(role));
    await this.data.forget(role.id);
    return null;
  }

  async takeOver(role: WriterRole, term: Term): Promise<void> {
    const data = this.find(role.id);
    if (data !== undefined) await this.data.takeOver(data, term, this.isRegular(role));
  }

  /** A failure here is no reason to stop the services. It is retried, and the standbys report their failed copies. */
  async serve({ id, name }: WriterRole, term: Term): Promise<void> {
    const data = this.find(id);
    try {
      if (data !== undefined) await this.data.keepSource(data, term);
      // A holder that was just removed from the group must leave the record, because the other nodes still need it.
      else if (this.findRole(id)?.candidates.some(({ machineId }) => this.isOwn(machineId)) === true)
        await this.data.forget(id, term);
    } catch (error) {
      if (messageOf(error) !== this.lastHolderError)
        this.context.log.warn('recording the source of the data failed', { role: name, error: messageOf(error) });
      this.lastHolderError = messageOf(error);
    }
  }

  forget(roleId: string): Promise<void> {
    return this.data.forget(roleId);
  }

  /** Preloaded services run only from a whole copy, and not from data that a successor is about to fetch. */
  mayPreload(roleId: string): boolean {
    return this.find(roleId) === undefined || this.ledger.get(roleId).live?.state === 'loaded';
  }

  isLoading(roleId: string): boolean {
    return this.ledger.get(roleId).live?.state === 'loading';
  }

  async sync(roleId: string): Promise<ObservedIdentityCopy> {
    const data = this.require(roleId);
    const timer = new AbortController();
    try {
      await Promise.race([this.data.syncNow(data), this.context.clock.sleep(COMMAND_MS, timer.signal)]);
    } catch (error) {
      throw new CommandFailed('command-failed', messageOf(error), null);
    } finally {
      timer.abort();
    }
    return this.data.report(data);
  }

  acceptOwnData(roleId: string): ObservedIdentityCopy {
    const data = this.require(roleId);
    this.data.acceptOwnData(data);
    return this.data.report(data);
  }

  listHeldRoleIds(): string[] {
    return this.listAll().flatMap(({ roleId }) => (this.context.isHeld(roleId) ? [roleId] : []));
  }

  /** Waits while another node is taking over an identity whose newest data is still on this node. */
  async waitForSuccessors(): Promise<void> {
    const { clock, observeRoles } = this.context;
    const isAwaited = ({ id, holderId }: ObservedWriterRole): boolean => {
      const data = this.find(id);
      if (data === undefined || holderId === null || this.isOwn(holderId)) return false;
      return this.data.report(data).state === 'source';
    };
    const untilMs = clock.monotonicMs() + SUCCESSORS_MS;
    while (observeRoles().some(isAwaited) && clock.monotonicMs() < untilMs) await clock.sleep(POLL_MS);
  }

  /** Sends a directory, but only to a candidate of the identity. */
  async serveRequest(request: IncomingMessage, connection: Duplex): Promise<void> {
    connection.on('error', () => undefined);
    // Without keepalives, rsync would wait forever for a caller that lost its power.
    request.socket.setKeepAlive(true, KEEP_ALIVE_MS);
    const [roleId = '', name = '', epoch] = (request.url ?? '').slice(STANDBY_DATA_PATH.length).split('/');
    const [names, clusterId] = [peerNames(request), this.context.member()?.clusterId ?? ''];
    const candidates = this.findRole(roleId)?.candidates ?? [];
    try {
      if (!candidates.some(({ machineId }) => names.includes(nodeServerName(machineId, clusterId))))
        throw new Error('The caller is not a node of that identity.');
      const wanted = { data: this.require(roleId), name, epoch: Number(epoch) };
      await this.data.sender.send(connection, wanted, () => connection.write(SWITCHING));
    } catch (error) {
      refuse(connection, messageOf(error));
    }
  }

  /** Undefined on a node that has nothing to do with copies. */
  report(): ObservedStandbyData | undefined {
    const sizes = this.sizes.read();
    const copies = this.listAll().map((one) => this.data.report(one));
    return copies.length + sizes.directories.length === 0 ? undefined : { ...sizes, copies };
  }

  /** Tries all addresses at once, so that a dead source delays a failover only once. */
  private async connect(
    roleId: string,
    name: string,
    { machineId, epoch }: Source,
    options: ConnectOptions,
  ): Promise<Duplex> {
    const member = this.context.member();
    const source = this.findRole(roleId)?.candidates.find((one) => one.machineId === machineId);
    if (member === null || source?.agentPort === undefined)
      throw new Error('The node that has the newest data is no longer in the group.');
    const [path, to] = [`${STANDBY_DATA_PATH}${roleId}/${name}/${epoch}`, { machineId, port: source.agentPort }];
    const attempts = source.addresses.map(async (address) =>
      (await upgrade(path, to, address, member, options)).on('error', () => undefined),
    );
    const first = await Promise.any(attempts).catch((error: unknown) => {
      const reasons = new Set((error as AggregateError).errors.map(messageOf));
      throw new Error(`${source.name} did not send the data: ${[...reasons].join('; ')}`);
    });
    const closeSpare = (connection: Duplex): unknown => connection === first || connection.destroy();
    for (const attempt of attempts) void attempt.then(closeSpare, () => undefined);
    return first;
  }

  private isShared({ roleId, directories }: IdentityData): boolean {
    const services = this.findRole(roleId)?.services ?? [];
    const sharesDirectory = this.listAll().some(
      (other) => other.roleId !== roleId && other.directories.some((name) => directories.includes(name)),
    );
    const isServiceBusy = this.listRoles().some(
      (other) =>
        other.id !== roleId && this.context.isHeld(other.id) && other.services.some((name) => services.includes(name)),
    );
    return sharesDirectory || isServiceBusy;
  }

  private isRegular({ candidates }: WriterRole): boolean {
    return this.isOwn(candidates[0]?.machineId ?? '');
  }

  private isOwn(machineId: string): boolean {
    return machineId === this.context.member()?.machineId;
  }

  private require(roleId: string): IdentityData {
    const found = this.find(roleId);
    if (found === undefined) throw new CommandRefused('not-found', 'The node copies no directories for that identity.');
    return found;
  }

  private find(roleId: string): IdentityData | undefined {
    return this.listAll().find((one) => one.roleId === roleId);
  }

  private findRole(roleId: string): WriterRole | undefined {
    return this.listRoles().find(({ id }) => id === roleId);
  }

  private listAll(): readonly IdentityData[] {
    return this.context.document()?.sections?.identityData ?? [];
  }

  private listRoles(): readonly WriterRole[] {
    return this.context.document()?.sections?.writerRoles?.roles ?? [];
  }
}
