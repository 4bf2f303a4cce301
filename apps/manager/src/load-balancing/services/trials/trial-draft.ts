import { Injectable } from '@nestjs/common';
import { type CheckTrial, type HealthCheckSpec, transportOf, TRIAL_LIMITS } from '#libs/contracts';
import { entranceOf } from '#libs/domain';
import type { FieldFault } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../../platform/config/clock.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { newId } from '../../../platform/common/new-id.js';
import { markSecrets } from '../../../platform/secrets/seal-mark.js';
import { MachineDirectory } from '../../../fleet/machines/machine-directory.js';
import { assertSound, toIpvsService } from '../desired-service.js';
import { RealServerEntity } from '../real-server.entity.js';
import { ServerRows } from '../real-servers/server-rows.js';
import { kindFaults } from '../service-rules.js';
import { ServiceSettings } from '../service-settings.js';
import type { ServiceDraft } from '../virtual-service-draft.js';
import { keyOf, namedService } from '../../../fleet/machine-documents/virtual-service-key.js';
import type { TryChecks } from './check-trial.dto.js';

/**
 * The maximum number of servers in a trial that the cluster does not know. The limit keeps a trial from being used as a
 * network scanner.
 */
const MAX_STRANGERS = 16;

interface TrialDraft {
  /** The secrets in the checks are encrypted. */
  readonly trial: CheckTrial;
  /** The directors that the service is restricted to. Null means all directors. */
  readonly directorIds: readonly string[] | null;
}

/** Builds a trial from a service spec, with the same validation as for creating the service. */
@Injectable()
export class TrialDrafts {
  constructor(
    private readonly settings: ServiceSettings,
    private readonly servers: ServerRows,
    private readonly machines: MachineDirectory,
    private readonly clock: Clock,
  ) {}

  async build(tx: EntityManager, { spec, realServers }: TryChecks): Promise<TrialDraft> {
    const faults = kindFaults(spec);
    if (faults.length > 0) throw invalidInput(faults);
    const draft = await this.settings.draft(tx, { name: 'trial', spec });
    const service = keyOf(draft);
    const owner = { id: newId(this.clock.now()), key: service, policyId: draft.policyId, address: draft.address };
    const rows = await this.servers.make(tx, owner, realServers, (index) => `/realServers/${index}`);
    assertSound(toIpvsService(draft, rows), draft);
    const { combine } = draft.health;
    const checks = draft.health.checks.map((check) => ({
      ...check,
      port: check.port ?? askedPort(draft, rows, check),
    }));
    const sizeFault = sizeFaultOf(checks.length, rows.length);
    if (sizeFault !== null) throw invalidInput([sizeFault]);
    const machines = await this.machines.list(tx);
    await assertKnown(tx, rows, new Set(machines.flatMap(({ addresses }) => addresses)));
    const servers = rows.map(({ address, port }) => {
      const node = machines.find(({ addresses }) => addresses.includes(address));
      return { name: node?.name ?? address, address, port };
    });
    return { trial: { service, checks, combine, servers }, directorIds: draft.directorIds };
  }
}

/** Servers without a port of their own are probed at the service's first port. Null means each server's own port. */
function askedPort(draft: ServiceDraft, servers: readonly RealServerEntity[], check: HealthCheckSpec): number | null {
  const isKept = draft.kind === 'ports' && servers.every(({ port }) => port === 0);
  return isKept ? (entranceOf(namedService(draft), transportOf(check))?.port ?? null) : null;
}

/** The fields of a trial that the audit log records. */
export const auditedTrial = (trial: CheckTrial): object => markSecrets(trial);

export function sizeFaultOf(checks: number, servers: number): FieldFault | null {
  if (checks === 0) {
    const hint = 'Add a check. Without one, every server counts as healthy.';
    return { pointer: '/spec/health/checks', message: 'is empty, so there is nothing to try', hint };
  }
  if (checks * servers <= TRIAL_LIMITS.probes) return null;
  const message = `has too many entries: ${servers} servers times ${checks} checks exceeds the limit of ${TRIAL_LIMITS.probes} probes`;
  return { pointer: '/realServers', message, hint: 'Try fewer servers at once, or fewer checks.' };
}

async function assertKnown(
  tx: EntityManager,
  rows: readonly RealServerEntity[],
  ofNodes: ReadonlySet<string>,
): Promise<void> {
  const outside = rows.filter(({ address }) => !ofNodes.has(address));
  if (outside.length <= MAX_STRANGERS) return;
  const addresses = outside.map(({ address }) => address);
  const registered = await tx
    .createQueryBuilder(RealServerEntity, 'server')
    .select('server.address')
    .where('server.address IN (:...addresses)', { addresses })
    .getMany();
  const known = new Set(registered.map(({ address }) => address));
  const strangers = outside.filter(({ address }) => !known.has(address)).length;
  if (strangers <= MAX_STRANGERS) return;
  const message = `lists ${strangers} servers that are neither nodes nor real servers of the cluster, but the limit is ${MAX_STRANGERS}`;
  throw invalidInput([{ pointer: '/realServers', message, hint: 'Try them in several requests.' }]);
}
