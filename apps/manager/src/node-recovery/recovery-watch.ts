import { Injectable } from '@nestjs/common';
import { ChangesService } from '../changes/changes.service.js';
import { type ReportingNode, Reports } from '../fleet/node-reports/reports.js';
import { readMailPlacement } from '../mail/model/mail-placement.js';
import { readMailService } from '../mail/model/mail-service.entity.js';
import { judgeMailService } from '../mail/status/mail-conditions.js';
import { PackageInstallations } from '../nodes/core/package-installations.service.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { BackgroundLoop } from '../platform/common/background-loop.js';
import { Clock } from '../platform/config/clock.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { Transactor } from '../platform/database/transactor.js';
import type { NewAlarm } from '../records/alarms/alarm.js';
import { AlarmsService } from '../records/alarms/alarms.service.js';
import { keepAlarms } from '../records/alarms/keep-alarms.js';
import type { Operation } from '../records/operations/operation.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { type Ending, failWith, judgeMail, judgeRestore, type Verdict } from './judge-recovery.js';
import {
  deleteSettled,
  listHeldSiteIds,
  readRecoveries,
  type Recovery,
  saveRecovery,
  titleOf,
} from './model/recovery.js';
import { markPhpRestarted } from '../sites/model/cache-times.js';

const POLL_MS = 1000;
/** Long enough for a reboot of the node, after which the restore continues. */
const WAITING_MS = 10 * 60_000;
const RELEASE_MS = 30_000;
const HINT =
  'Fix the cause, and run "directorate nodes recover" again. Add --day for an earlier backup, or --accept-data-loss to do without the data.';

const describeFailure = (recovery: Recovery): string =>
  `The recovery of ${titleOf(recovery)} is incomplete. ${recovery.failure}`;

/** Follows the running recoveries, installs the packages that they need, and releases the restored sites. */
@Injectable()
export class RecoveryWatch extends BackgroundLoop {
  private readonly waitingSinceMs = new Map<string, number>();
  /** The operation that installs each package of a node, so that apt is tried once per recovery. */
  private readonly installationIds = new Map<string, string>();

  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly packages: PackageInstallations,
    private readonly alarms: AlarmsService,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, POLL_MS, 'The recovery of lost data cannot continue');
  }

  protected async work(): Promise<void> {
    const { transactor, alarms } = this;
    const all = await readRecoveries(transactor.reader);
    for (const [operationId, own] of Map.groupBy(all, (one) => one.operationId)) {
      const running = own.filter(({ phase }) => phase === 'running');
      for (const recovery of running) await this.advance(recovery, all);
      if (running.length === 0) await this.conclude(operationId, own);
    }
    await keepAlarms({ transactor, alarms }, 'recovery-incomplete', all.flatMap(toAlarms));
    if (all.some(({ phase }) => phase === 'running')) return;
    this.installationIds.clear();
    this.sleepUntilChanged(all.length === 0 ? ['recovery'] : ['recovery', 'store', 'database_service', 'mail_service']);
  }

  private async advance(recovery: Recovery, all: readonly Recovery[]): Promise<void> {
    const { id, operationId } = recovery;
    let verdict = await this.judge(recovery, all);
    const nowMs = this.clock.now().getTime();
    const sinceMs = this.waitingSinceMs.get(id) ?? nowMs;
    if (verdict.state === 'waiting' && nowMs - sinceMs > WAITING_MS) verdict = failWith(verdict.detail);
    if (verdict.state === 'waiting') this.waitingSinceMs.set(id, sinceMs);
    else this.waitingSinceMs.delete(id);
    if (verdict.state === 'ended') await this.end(recovery, verdict.detail, verdict.ending);
    else await this.operations.explain(operationId, id, verdict.detail);
  }

  private async judge(recovery: Recovery, all: readonly Recovery[]): Promise<Verdict> {
    const nodes = await this.reports.readAll();
    const node = nodes.find(({ id }) => id === recovery.nodeId);
    if (node === undefined) return failWith('Its node was removed.');
    const mail = await readMailService(this.transactor.reader);
    const placement = await readMailPlacement(this.transactor.reader);
    const verdict =
      recovery.kind === 'mail-service'
        ? judgeMail(mail === undefined ? null : judgeMailService(mail, nodes, placement), all)
        : judgeRestore(recovery, node);
    const installation = await this.installPackages(node);
    if (verdict.state !== 'waiting' || installation === null) return verdict;
    if (installation.state === 'running') return { state: 'restoring', detail: `${installation.title}.` };
    return { ...verdict, detail: `${verdict.detail} ${installation.error?.message ?? ''}`.trim() };
  }

  private async installPackages({ id, report }: ReportingNode): Promise<Operation | null> {
    const missing = report?.missingPackages ?? [];
    if (missing.length === 0) return null;
    // The list shrinks while apt works.
    const keys = missing.map((name) => `${id} ${name}`);
    const [knownId, ...others] = keys.map((key) => this.installationIds.get(key));
    if (knownId !== undefined && !others.includes(undefined)) return this.operations.get(knownId);
    const installationId = await this.packages.begin(SYSTEM_ACTOR, id, [], false);
    for (const key of keys) this.installationIds.set(key, installationId);
    return this.operations.get(installationId);
  }

  private async end(recovery: Recovery, detail: string, ending: Ending): Promise<void> {
    const { id, kind, name, operationId } = recovery;
    const ended: Recovery = { ...recovery, ...ending, phase: 'ended' };
    const { operation } = await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'node.end-recovery',
      title: `End the recovery of ${titleOf(recovery)}`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const isCurrent = (await readRecoveries(tx)).some((one) => one.id === id && one.operationId === operationId);
        if (isCurrent) await saveRecovery(tx, ended);
        await markPhpRestarted(tx, [...listHeldSiteIds([recovery])]);
        if (ended.failure === null) await this.operations.complete(operationId, id, detail, tx);
        else await this.operations.failStep(operationId, id, detail, tx);
        return { subject: { type: kind, id, name }, before: null, after: { detail }, object: null };
      },
    });
    // The sites should answer by the time that the recovery reports success.
    if (operation !== null) await this.operations.waitFor(operation.id, RELEASE_MS);
  }

  /** Ends the operation, and forgets the parts that are complete or no longer exist. */
  private conclude(operationId: string, own: readonly Recovery[]): Promise<void> {
    const failures = own.filter(({ failure }) => failure !== null).map(describeFailure);
    const warnings = own.flatMap(({ warning }) => warning ?? []);
    return this.transactor.run(async (tx) => {
      const message = [...failures, ...warnings].join(' ');
      if (failures.length > 0)
        await this.operations.fail(operationId, { code: 'command-failed', message, hint: HINT }, tx);
      else await this.operations.succeed(operationId, null, tx, message || null);
      await deleteSettled(tx, operationId);
    });
  }
}

function toAlarms(recovery: Recovery): NewAlarm[] {
  const { id, kind, name, failure } = recovery;
  // The mail service has an alarm of its own, which also ends when the service starts later.
  if (failure === null || kind === 'mail-service') return [];
  const subject = { type: kind, id, name };
  return [{ code: 'recovery-incomplete', severity: 'error', subject, message: describeFailure(recovery), hint: HINT }];
}
