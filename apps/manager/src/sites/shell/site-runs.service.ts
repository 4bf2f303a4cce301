import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  MEMBER_PATHS,
  SITE_RUN_LIMITS,
  siteRunAnswer,
  type SiteRunAnswer,
  type SiteRunOrder,
  type SiteRunProgress,
  type SiteRunRequest,
} from '#libs/contracts';
import { DomainError, messageOf, OwnerConflict, SERVER_UNAVAILABLE } from '#libs/errors';
import { AccessWatch } from '../../access/authentication/access-watch.js';
import { NodeCalls } from '../../fleet/certificates/node-calls.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { type Actor, type CredentialIds, mayDo } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { IdempotencyService } from '../../platform/idempotency/idempotency.service.js';
import { AuditService } from '../../records/audit/audit.service.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { ASK_AN_OPERATOR } from '../core/granted-change.js';
import { SiteServers } from '../core/site-servers.js';
import { SitesService } from '../core/sites.service.js';
import type { SiteRunView, StartSiteRun } from './site-run.dto.js';

/** What the manager needs, also after its restart, to kill a command whose user has lost access. */
interface StoredRun {
  readonly subject: OperationSubject;
  readonly userId: string;
  readonly credential: CredentialIds;
  /** The command was started with a grant on the site. */
  readonly needsShell: boolean;
  readonly machineId: string;
}

interface KnownRun extends StoredRun {
  readonly machine: Machine;
  forgetAtMs: number;
  isBeingRead: boolean;
  isEndAudited: boolean;
}

const CALL = {
  path: MEMBER_PATHS.siteRuns,
  limitMs: SITE_RUN_LIMITS.waitMs + 15_000,
  longestAnswer: 4 * SITE_RUN_LIMITS.unreadBytes,
} as const;
const KEEP_MS = 300_000;
const AUDITED_PROGRAM_LENGTH = 200;

/**
 * Runs commands in the sandboxes of sites, and relays their output. Arguments, input and output often contain
 * passwords, so the manager stores none of them.
 */
@Injectable()
export class SiteRuns implements OnApplicationBootstrap {
  private readonly runs = new Map<string, KnownRun>();

  constructor(
    private readonly sites: SitesService,
    private readonly servers: SiteServers,
    private readonly calls: NodeCalls,
    private readonly audit: AuditService,
    private readonly idempotency: IdempotencyService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly access: AccessWatch,
    private readonly machines: MachineRepository,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    const rows = await rowsOf<{ id: string; run: StoredRun; forgetAt: Date }>(
      this.transactor.reader,
      'SELECT id, run, forget_at AS "forgetAt" FROM site_run WHERE forget_at > $1',
      [this.clock.now()],
    );
    for (const { id, run, forgetAt } of rows) {
      const machine = await this.machines.find(run.machineId);
      if (machine !== null) this.track(id, run, machine, forgetAt);
    }
  }

  async start(actor: Actor, siteId: string, input: StartSiteRun): Promise<SiteRunView> {
    const site = await this.sites.get(siteId);
    const subject = { type: 'site', id: site.id, name: site.name };
    const needsShell = !actor.scopes.has('sites:write');
    if (needsShell && !site.allowsShell) {
      await this.audit.refused({ actor, action: 'site.run', subject, result: 'forbidden' });
      throw new DomainError('forbidden', `No operator has allowed a shell for ${site.name}.`, ASK_AN_OPERATOR);
    }
    const { command, directory = '', stdin = '', timeoutSeconds = SITE_RUN_LIMITS.timeoutSeconds.default } = input;
    assertRunnable(command);
    const machines = await this.servers.list(site, 'run commands');
    const runId = newId(this.clock.now());
    const program = command[0]?.slice(0, AUDITED_PROGRAM_LENGTH);
    // The entry comes first, so that nothing runs unrecorded, and a repeated request never starts the command again.
    await this.record(actor, 'site.run', subject, { runId, program, arguments: command.length - 1, directory });
    const order = { action: 'start', runId, siteId, command, directory, stdin, timeoutSeconds, needsShell } as const;
    const machine = await this.startOnOne(machines, order).catch(async (error: unknown) => {
      const result = error instanceof DomainError ? error.code : 'internal';
      await this.record(actor, 'site.run-end', subject, { runId }, result);
      throw error;
    });
    const nowMs = this.clock.now().getTime();
    for (const [id, run] of this.runs) if (run.forgetAtMs < nowMs) this.runs.delete(id);
    const forgetAt = new Date(nowMs + timeoutSeconds * 1000 + KEEP_MS);
    const { userId, sessionId, tokenId } = actor;
    const run = { subject, userId, credential: { sessionId, tokenId }, needsShell, machineId: machine.id };
    this.track(runId, run, machine, forgetAt);
    await this.transactor.reader.query(
      'WITH old AS (DELETE FROM site_run WHERE forget_at < $4) INSERT INTO site_run VALUES ($1, $2, $3)',
      [runId, JSON.stringify(run), forgetAt, new Date(nowMs)],
    );
    return { id: runId, node: machine.name };
  }

  async read(actor: Actor, siteId: string, runId: string, after: number): Promise<SiteRunProgress> {
    const run = this.getOwn(actor, siteId, runId);
    // Each request holds one of the few connections that an agent accepts.
    if (run.isBeingRead) throw new OwnerConflict('Another request is waiting for the output of this command.');
    run.isBeingRead = true;
    try {
      const { progress } = accept(await this.call(run.machine, { action: 'read', runId, after }));
      if (progress === undefined) throw new Error(`${run.machine.name} has sent no output`);
      if (progress.ending !== null) await this.recordEnd(actor, runId, run, progress.ending);
      return progress;
    } finally {
      run.isBeingRead = false;
    }
  }

  async cancel(actor: Actor, siteId: string, runId: string): Promise<void> {
    const run = this.getOwn(actor, siteId, runId);
    accept(await this.call(run.machine, { action: 'cancel', runId }));
    await this.recordEnd(actor, runId, run, { reason: 'cancelled' });
  }

  private track(runId: string, stored: StoredRun, machine: Machine, forgetAt: Date): void {
    const run = { ...stored, machine, forgetAtMs: forgetAt.getTime(), isBeingRead: false, isEndAudited: false };
    this.runs.set(runId, run);
    this.access.watch({
      credential: run.credential,
      isOver: () => run.isEndAudited || run.forgetAtMs < this.clock.now().getTime(),
      isEntitled: (actor) => mayDo(actor, 'sites:write', run.needsShell ? objectName('site', run.subject.id) : null),
      end: async () => {
        // The node refuses only if the command has already ended.
        await this.call(machine, { action: 'cancel', runId });
        await this.recordEnd(SYSTEM_ACTOR, runId, run, { reason: 'revoked' });
      },
    });
  }

  private getOwn(actor: Actor, siteId: string, runId: string): KnownRun {
    const run = this.runs.get(runId);
    if (run?.subject.id === siteId && run.userId === actor.userId) return run;
    throw new DomainError('not-found', `You have no command ${runId} on this site.`, {
      hint: 'The manager forgets a command five minutes after its end.',
    });
  }

  /** Moves on only after a refusal. A node that has not answered may have started the command. */
  private async startOnOne(machines: readonly Machine[], order: SiteRunOrder): Promise<Machine> {
    let first: SiteRunAnswer['refusal'];
    for (const machine of machines) {
      const { refusal } = await this.call(machine, order);
      if (refusal === undefined) return machine;
      first ??= { ...refusal, message: `${machine.name} has not started the command. ${refusal.message}` };
    }
    throw new DomainError(first?.code ?? 'conflict', first?.message ?? 'No app server can run the command.', {
      forOwner:
        first?.code === 'too-many-requests' ? 'Too many commands are running. Try again later.' : SERVER_UNAVAILABLE,
    });
  }

  private async call(machine: Machine, body: SiteRunRequest): Promise<SiteRunAnswer> {
    const call = await this.calls.prepare();
    try {
      return siteRunAnswer.parse(await call(machine, { ...CALL, body }));
    } catch (cause) {
      throw new DomainError('node-unreachable', `${machine.name} does not answer: ${messageOf(cause)}`, {
        cause,
        hint: 'The command may have run. Check its effect before you repeat it.',
        forOwner: 'The server does not answer. The command may have run, so check its effect before you repeat it.',
      });
    }
  }

  private async recordEnd(actor: Actor, runId: string, run: KnownRun, ending: object): Promise<void> {
    if (run.isEndAudited) return;
    await this.record(actor, 'site.run-end', run.subject, { runId, node: run.machine.name, ...ending });
    run.isEndAudited = true;
    await this.transactor.reader.query('DELETE FROM site_run WHERE id = $1', [runId]);
    run.forgetAtMs = this.clock.now().getTime() + KEEP_MS;
  }

  private record(
    actor: Actor,
    action: string,
    subject: OperationSubject,
    after: object,
    result = 'succeeded',
  ): Promise<void> {
    return this.transactor.run(async (tx) => {
      await this.audit.append(tx, { actor, action, subject, before: null, after, result, operationId: null });
      await this.idempotency.commit(tx, null);
    });
  }
}

function accept(answer: SiteRunAnswer): SiteRunAnswer {
  if (answer.refusal !== undefined)
    throw new DomainError(answer.refusal.code, answer.refusal.message, {
      forOwner: answer.refusal.code === 'not-found' ? 'The command has ended earlier.' : SERVER_UNAVAILABLE,
    });
  return answer;
}

function assertRunnable(command: readonly string[]): void {
  const refuse = (message: string): never => {
    throw invalidInput([{ pointer: '/command', message }]);
  };
  if (command[0] === '') refuse('must start with the name of a program');
  if (command.some((word) => word.includes('\0'))) refuse('must not contain a null character');
  if (Buffer.byteLength(command.join('')) > SITE_RUN_LIMITS.commandBytes) refuse('must be shorter than 128 KiB');
}
