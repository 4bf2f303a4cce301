import { Injectable } from '@nestjs/common';
import type { FenceDevice } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { Change, ChangeTerms } from '../../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../../changes/changes.service.js';
import { hideSecrets } from '../../../changes/hide-secrets.js';
import { Failover } from '../../../load-balancing/failover/failover.service.js';
import type { Actor } from '../../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import { canonicalJson } from '../../../platform/common/canonical-json.js';
import { Clock } from '../../../platform/config/clock.js';
import { lockUntilCommit } from '../../../platform/database/advisory-locks.js';
import { assertMatches, type Precondition } from '../../../platform/http/headers/etag.js';
import { EventsService } from '../../../records/events/events.service.js';
import type { DisableRedundancy, PatchRedundancy, RedundancyView } from '../api/redundancy.dto.js';
import { inForce } from '../../model/orders.js';
import { readSettings, REDUNDANCY, type RedundancySettingsEntity } from '../../model/settings.entity.js';
import { RoleStatus } from '../status/role-status.js';
import { disabledText } from '../status/role-views.js';
import { pinsOf } from '../virtual-ips/pins.js';

type Frame = Pick<Change<unknown>, 'actor' | 'dryRun' | 'action' | 'title'>;
type Settings = Pick<RedundancySettingsEntity, 'spec' | 'disabled' | 'fenceDevices'>;
type Decide = (before: RedundancySettingsEntity) => Partial<Settings>;
type Result = Promise<ChangeResult<RedundancyView>>;

const ENABLE = { action: 'redundancy.enable', title: 'Enable failover again' };
const audited = ({ spec, disabled, fenceDevices }: Settings): object =>
  hideSecrets(JSON.parse(canonicalJson({ spec, disabled, fenceDevices }))) as object;

/** Changes the settings that apply to all writer roles. */
@Injectable()
export class RedundancySettings {
  constructor(
    private readonly changes: ChangesService,
    private readonly status: RoleStatus,
    private readonly failover: Failover,
    private readonly events: EventsService,
    private readonly clock: Clock,
  ) {}

  patch(actor: Actor, input: PatchRedundancy, precondition: Precondition, dryRun: boolean): Result {
    return this.changes.apply(this.modification(actor, input, precondition, { dryRun }));
  }

  modification(
    actor: Actor,
    input: PatchRedundancy,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<RedundancyView> {
    const frame = { actor, ...terms, action: 'redundancy.update', title: 'Change the redundancy settings' };
    return this.changeOf(frame, ({ revision, spec }) => {
      assertMatches(precondition, revision);
      const {
        outageToleranceSeconds = spec.outageToleranceSeconds,
        drill = spec.drill,
        tieBreaker = spec.tieBreaker,
        usesVirtualMac = spec.usesVirtualMac,
        checksRouter = spec.checksRouter,
        movableAddresses = spec.movableAddresses,
      } = input.spec;
      return {
        spec: {
          outageToleranceSeconds,
          drill: drill && { weekday: drill.weekday, hourUtc: drill.hourUtc },
          ...(tieBreaker && { tieBreaker: { routerAddress: tieBreaker.routerAddress, acceptsSplitBrain: true } }),
          ...(usesVirtualMac !== undefined && { usesVirtualMac }),
          ...(checksRouter !== undefined && { checksRouter }),
          ...(movableAddresses && {
            movableAddresses: [...new Set(movableAddresses.map(canonicalAddress))],
          }),
        },
      };
    });
  }

  /** A null `device` removes the node's fence device. */
  setFence(
    actor: Actor,
    nodeId: string,
    device: FenceDevice | null,
    precondition: Precondition,
    dryRun: boolean,
  ): Result {
    const title = device === null ? 'Remove a fence device' : 'Set a fence device';
    return this.change({ actor, dryRun, action: 'redundancy.fence-device', title }, ({ revision, fenceDevices }) => {
      assertMatches(precondition, revision);
      const { [nodeId]: _former, ...others } = fenceDevices;
      return { fenceDevices: device === null ? others : { ...others, [nodeId]: device } };
    });
  }

  async disable(actor: Actor, { minutes, reason, includesVirtualIps }: DisableRedundancy, dryRun: boolean): Result {
    const frame = { actor, dryRun, action: 'redundancy.disable', title: 'Disable the failover of roles' };
    const until = new Date(this.clock.now().getTime() + minutes * 60_000).toISOString();
    const pins = includesVirtualIps === true ? { virtualIps: pinsOf(await this.failover.view()) } : {};
    return this.change(frame, () => ({ disabled: { until, reason: reason.trim(), by: actor.userName, ...pins } }));
  }

  enable(actor: Actor, dryRun: boolean): Result {
    return this.change({ actor, dryRun, ...ENABLE }, () => ({ disabled: null }));
  }

  /**
   * Enables failover again when the period for which it was disabled is over, unless an admin has extended that period
   * in the meantime.
   */
  async expire(): Promise<void> {
    const frame = { actor: SYSTEM_ACTOR, dryRun: false, ...ENABLE };
    await this.change(frame, ({ disabled }) => ({ disabled: inForce(disabled, this.clock.now()) }));
  }

  private change(frame: Frame, decide: Decide): Result {
    return this.changes.apply(this.changeOf(frame, decide));
  }

  private changeOf(frame: Frame, decide: Decide): Change<RedundancyView> {
    let news: string | null = null;
    return {
      ...frame,
      work: async (tx) => {
        await lockUntilCommit(tx, 'machine-documents');
        const now = this.clock.now();
        const settings = await readSettings(tx, now);
        const [before, until] = [audited(settings), settings.disabled?.until];
        await tx.save(Object.assign(settings, decide(settings)));
        if (until !== settings.disabled?.until)
          news = disabledText({ settings, now })[0] ?? 'Failover is enabled again.';
        return { subject: REDUNDANCY, before, after: audited(settings), object: await this.status.overview(tx) };
      },
      announce: async (tx) => {
        if (news !== null) {
          await this.events.record(tx, {
            type: 'redundancy-changed',
            severity: 'info',
            subject: REDUNDANCY,
            message: news,
          });
        }
        return 0;
      },
    };
  }
}
