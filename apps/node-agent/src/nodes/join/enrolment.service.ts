import type { z } from 'zod';
import type { Enrolment, csrResponse, enrolmentResponse } from '#libs/contracts';
import type { Membership } from '../../identity/identity.js';
import type { IdentityStore } from '../../identity/identity.store.js';
import { keyOfCertificate, UnfitCertificate } from '../../identity/own-certificate.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { used } from './join-gate.js';
import type { JoinOffer, JoinOfferStore } from './join-offer.store.js';
import { JoinRefusal } from './join-refusal.js';

export interface EnrolmentServiceOptions {
  readonly identity: IdentityStore;
  readonly offers: JoinOfferStore;
  /** Returns the signing request for the pending key. It stays the same until the node is enrolled. */
  readonly requestCertificate: () => Promise<string>;
  readonly clock: Clock;
  readonly log: Log;
  /** Called when the host enrols as a different member, to discard the state of the previous membership. */
  readonly onNewMember: () => Promise<void>;
}

/** Makes the host a member in two steps, signing request and enrolment. Both are safe to repeat. */
export class EnrolmentService {
  constructor(private readonly options: EnrolmentServiceOptions) {}

  async csr(): Promise<z.infer<typeof csrResponse>> {
    return { csrPem: await this.options.requestCertificate() };
  }

  async enrol(enrolment: Enrolment, offer: JoinOffer): Promise<z.infer<typeof enrolmentResponse>> {
    const { identity, offers, log } = this.options;
    const { clusterId, machineId } = enrolment;
    const former = identity.member();
    if (former !== null && former.clusterId !== clusterId) {
      throw new JoinRefusal(
        'join-key-foreign',
        `This node is the member ${former.machineName} of cluster ${former.clusterName} (${former.clusterId})`,
        'Remove the node from that cluster, or run "directorate-agent leave" on it. Then create a new key.',
      );
    }
    if (offer.usedBy !== null && (offer.usedBy.clusterId !== clusterId || offer.usedBy.machineId !== machineId)) {
      throw used(offer.usedBy);
    }
    const keyPem = this.keyOf(enrolment, former);
    const alreadyEnrolled = former?.machineId === machineId;
    if (alreadyEnrolled && enrolment.epoch < identity.get().epoch) {
      throw invalid(`epoch ${enrolment.epoch} is outdated; this node has seen epoch ${identity.get().epoch}`);
    }
    if (!alreadyEnrolled) await this.options.onNewMember();
    const { epoch, ...rest } = enrolment;
    const joinedAt = alreadyEnrolled ? former.joinedAt : this.options.clock.now().toISOString();
    await identity.enrol({ ...rest, keyPem, joinedAt, isLeaving: false }, epoch);
    await offers.markUsed(offer, { clusterId, machineId });
    log.info('enrolled', { clusterId, machineId, machineName: enrolment.machineName, alreadyEnrolled });
    return { clusterId, machineId, alreadyEnrolled };
  }

  /** Finds the private key that matches the new certificate: the pending key, or the member's current one. */
  private keyOf(enrolment: Enrolment, former: Membership | null): string {
    const { identity, clock } = this.options;
    try {
      return keyOfCertificate(enrolment, [identity.get().pendingKey?.keyPem, former?.keyPem], clock.now());
    } catch (error) {
      throw error instanceof UnfitCertificate ? invalid(error.message, error.hint) : error;
    }
  }
}

function invalid(what: string, hint = 'Request a new CSR from the node.'): JoinRefusal {
  return new JoinRefusal('invalid-input', `The enrolment is not valid: ${what}`, hint);
}
