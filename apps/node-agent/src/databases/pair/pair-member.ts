import { randomBytes } from 'node:crypto';
import type { DatabaseServer } from '#libs/contracts';
import type { ArbiterView, Term } from '#libs/redundancy';
import type { Log } from '../../shared/log.js';
import type { MariadbServer, ServerStatus } from '../server/mariadb-server.js';
import { serveCopies } from './data-copy.js';
import { describeStop, Follower, readReplicaStatus } from './follower.js';
import { prepareHandover } from './handover.js';
import { type PairRecord, parsePairRecord, partnerAccess } from './pair-record.js';
import { StandbyProgress } from './standby-progress.js';
import { Synchrony } from './synchrony.js';

/** A database service that runs under a writer role, as the node with this id sees it. */
export type PairedServer = DatabaseServer & {
  readonly machineId: string;
  readonly pair: NonNullable<DatabaseServer['pair']>;
};

const OUTDATED = 'Its data may lack writes that the last writer has confirmed.';
const UNPROVEN =
  'The arbiter has lost its data, and the other node of the pair may have had newer writes. To continue with this copy, update the service with --without-standby --accept-data-loss.';
/** A failover that makes no progress releases the role this often, so that a writer that has returned can take it. */
const STALLED_START_MINUTES = 5;

const mayLoseWrites = (pair: DatabaseServer['pair']): boolean =>
  pair?.acceptsDataLoss === true && pair.partner === null;

/** This node's half of a database pair. It follows the protocol of `RoleDriver`, for one service. */
export class PairMember {
  readonly progress: StandbyProgress;
  private readonly follower: Follower;
  private synchrony: Synchrony | null = null;
  private commitPause: AbortController | null = null;
  private copies: AbortController | null = null;

  constructor(
    private readonly server: MariadbServer,
    private readonly log: Log,
    /** The present settings, which can change while an activation waits. */
    private readonly getPair: () => DatabaseServer['pair'],
  ) {
    this.follower = new Follower(server);
    this.progress = new StandbyProgress(server);
  }

  isWriter(): boolean {
    return this.synchrony !== null && !this.synchrony.term.signal.aborted;
  }

  isProtected(): boolean {
    return this.isWriter() && this.synchrony?.isProtected() === true;
  }

  async standBy(wanted: PairedServer, view: ArbiterView): Promise<string | null> {
    const { server, follower } = this;
    const record = parsePairRecord(view.record);
    const status = await server.readStatus();
    // A single server that is becoming a pair has no rival yet, so it keeps running.
    const isSingle =
      (record === null || wanted.pair.isFounder) && (await server.directory.readState())?.duty === 'single';
    if (status?.isWriter === true && !isSingle) await server.kill();
    if (!view.isKnown) return 'The arbiter is unreachable.';
    if (record !== null && status?.runId === record.standbyRunId) {
      const replica = await server.query(readReplicaStatus);
      if (replica?.isApplying === true) {
        follower.resetRetries();
        return null;
      }
      // Otherwise this node would keep confirming writes that it cannot apply.
      await server.query((sql) => sql('STOP SLAVE IO_THREAD'));
      if (mayLoseWrites(wanted.pair)) return null;
      return replica === null ? OUTDATED : describeStop(replica);
    }
    if (await this.mayWriteOwnData(wanted, record)) return null;
    const { partner } = wanted.pair;
    if (record === null && partner === null) return UNPROVEN;
    if (record === null) return 'The arbiter does not know yet which node has the newest data.';
    if (partner?.machineId !== record.writerId || view.holderId !== record.writerId) return OUTDATED;
    // A standby that the record still names may yet have to take over, which it could not do after a restart.
    if (status === null && record.standbyRunId === null) await server.killIfHung();
    return follower.step(wanted, { ...partner, secret: record.secret });
  }

  async activate(wanted: PairedServer, term: Term): Promise<void> {
    if (this.synchrony?.term === term) return;
    const { server } = this;
    const record = parsePairRecord(term.record);
    await this.follower.cancel();
    let status = await server.readStatus();
    const isCurrentStandby = record !== null && status?.runId === record.standbyRunId;
    if (!isCurrentStandby && !(await this.mayWriteOwnData(wanted, record))) throw new Error(OUTDATED);
    if (status === null) {
      if ((await server.directory.readState()) === null) await server.directory.create();
      status = await this.startAsWriter(wanted, term);
    }
    if (!status.isWriter && !(await this.applyReceived(term.signal))) {
      if (mayLoseWrites(this.getPair())) status = await this.skipUnapplied(wanted, term);
      else if (isCurrentStandby) throw new Error('The standby could not apply all writes that it has received.');
    }
    term.finishStep?.('Apply the received writes');
    const secret = record?.secret ?? randomBytes(16).toString('hex');
    const isUninterrupted = record?.epoch === term.epoch && !status.isReadOnly;
    const standbyRunId = isUninterrupted ? record.standbyRunId : null;
    const synchrony = new Synchrony(server, term, {
      writerId: wanted.machineId,
      epoch: term.epoch,
      standbyRunId,
      secret,
    });
    if (!isUninterrupted) await this.openForWrites(wanted, synchrony);
    term.finishStep?.('Open MariaDB for writes');
    this.synchrony = synchrony;
    this.progress.latest = null;
  }

  async serve(wanted: PairedServer, term: Term): Promise<string | null> {
    const { server, synchrony } = this;
    this.commitPause?.abort();
    if (synchrony === null) return 'MariaDB was not promoted to the writer.';
    // The standby is released only after a restart has succeeded, so that it can take over if the restart fails.
    const status =
      (await server.findProcess()) === null ? await this.startAsWriter(wanted, term) : await server.readStatus();
    // A hung writer lasts long enough to be killed only if no standby can take over.
    if (status === null) return (await server.killIfHung()) ?? 'MariaDB does not answer.';
    if (status.isReadOnly) await this.openForWrites(wanted, synchrony);
    await this.recordDuty(wanted);
    await this.offerCopies(wanted, synchrony);
    return synchrony.step();
  }

  async prepareHandover(
    { port, pair: { partner } }: PairedServer,
    addresses: readonly string[],
  ): Promise<string | null> {
    const { server, synchrony } = this;
    if (partner === null || synchrony?.isProtected() !== true) return 'The standby has not received all writes yet.';
    this.commitPause?.abort();
    this.commitPause = new AbortController();
    const standby = partnerAccess(partner.address, port, synchrony.secret);
    return prepareHandover(server, { standby, service: { addresses, port }, resume: this.commitPause.signal });
  }

  /** A standby that was not promoted yet keeps running, because it may have the only copy of its unapplied writes. */
  async endTerm(): Promise<void> {
    const state = this.synchrony === null ? await this.server.directory.readState().catch(() => null) : null;
    await (state?.duty === 'standby' ? this.detach() : this.deactivate());
  }

  /** Ends all work, and the server. */
  async deactivate(): Promise<void> {
    // The server ends first, so that paused commits never resume.
    await this.server.kill().finally(() => this.detach());
  }

  /** Ends the agent's own work, and leaves the server running. */
  async detach(): Promise<void> {
    this.synchrony = null;
    this.commitPause?.abort();
    this.copies?.abort();
    this.copies = null;
    await this.follower.cancel();
  }

  /** Whether this node may become the writer with the data that it has on its disk. */
  private async mayWriteOwnData({ machineId, pair }: PairedServer, record: PairRecord | null): Promise<boolean> {
    const { directory } = this.server;
    const state = await directory.readState();
    const isLastNode = mayLoseWrites(pair);
    if (state === null) return (record === null && pair.isFounder) || isLastNode;
    if (!(await directory.hasData())) return false;
    if (record === null) {
      // A partner that has left the service since this node last served may have taken over in between.
      const hasLostPartner = state.partnerId !== null && state.partnerId !== (pair.partner?.machineId ?? null);
      return state.duty === 'single' || (state.duty === 'writer' && !hasLostPartner) || isLastNode;
    }
    // The service was recovered on this node, and the record is still that of its lost pair.
    if (state.duty === 'single' && pair.isFounder && record.writerId !== pair.partner?.machineId) return true;
    return record.writerId === machineId || isLastNode;
  }

  private async startAsWriter(wanted: PairedServer, { signal }: Term): Promise<ServerStatus> {
    signal.throwIfAborted();
    await this.server.launch('writer', wanted);
    return this.server.waitUntilUp(signal);
  }

  /** Stops receiving, which also keeps the previous writer from confirming anything. False if the rest cannot be applied. */
  private applyReceived(signal: AbortSignal): Promise<boolean> {
    const { clock } = this.server.context;
    return this.server.query(async (sql) => {
      await sql('STOP SLAVE IO_THREAD');
      let advancingAtMs = clock.monotonicMs();
      for (;;) {
        signal.throwIfAborted();
        const replica = await readReplicaStatus(sql);
        if (replica === null) return false;
        const [wait] = await sql('SELECT MASTER_GTID_WAIT(?, 0.5) AS result', [replica.receivedPosition]);
        if (wait?.['result'] === '0') return true;
        if (!replica.isApplying) return false;
        const stall = this.progress.latest?.stall;
        if (stall === undefined) advancingAtMs = clock.monotonicMs();
        else if (mayLoseWrites(this.getPair())) return false;
        else if (clock.monotonicMs() - advancingAtMs > STALLED_START_MINUTES * 60_000)
          throw new Error(`The standby has applied nothing for more than ${STALLED_START_MINUTES} minutes. ${stall}`);
      }
    });
  }

  /** Restarts the server, because STOP SLAVE would wait for the transaction that is stuck. */
  private async skipUnapplied(wanted: PairedServer, term: Term): Promise<ServerStatus> {
    const { server } = this;
    const appliedPosition = this.progress.latest?.appliedPosition;
    await server.kill();
    const keptIn = await server.directory.keepRelayLog(server.context.clock.now());
    this.log.warn('a database service continues without its unapplied writes', { appliedPosition, keptIn });
    return this.startAsWriter(wanted, term);
  }

  /** Must precede naming a standby in the record, from when on that standby can take over. */
  private async recordDuty({ pair }: PairedServer): Promise<void> {
    const { directory } = this.server;
    const [state, partnerId] = [await directory.readState(), pair.partner?.machineId ?? null];
    if (state?.duty !== 'writer' || state.partnerId !== partnerId)
      await directory.writeState({ duty: 'writer', partnerId });
  }

  private async openForWrites(wanted: PairedServer, synchrony: Synchrony): Promise<void> {
    const { server } = this;
    await synchrony.release();
    await this.recordDuty(wanted);
    await server.query(async (sql) => {
      await sql('STOP SLAVE');
      await sql('RESET SLAVE ALL');
      await sql('SET GLOBAL rpl_semi_sync_slave_enabled = 0');
    });
    await synchrony.prepareServer();
    synchrony.term.signal.throwIfAborted();
    await server.query((sql) => sql('SET GLOBAL read_only = 0'));
  }

  /** A failure here must not end the role. The standby reports that it gets no copy. */
  private async offerCopies({ port }: PairedServer, { secret }: Synchrony): Promise<void> {
    if (this.copies !== null) return;
    const copies = new AbortController();
    await serveCopies(this.server, { port, secret, signal: copies.signal }, this.log).then(
      () => (this.copies = copies),
      () => copies.abort(),
    );
  }
}
