import { secretMatches } from '#libs/join-key';
import type { IdentityStore } from '../../identity/identity.store.js';
import type { Clock } from '../../shared/clock.js';
import type { JoinOffer, JoinOfferStore } from './join-offer.store.js';
import { JoinRefusal, NEW_KEY_HINT } from './join-refusal.js';

/**
 * Authorizes requests to the join API. The caller needs the secret of an offered key that is neither expired nor used.
 */
export class JoinGate {
  constructor(
    private readonly offers: JoinOfferStore,
    private readonly identity: IdentityStore,
    private readonly clock: Clock,
  ) {}

  /**
   * Checks the secret. A used key stays valid for the cluster that the node joined with it, so that an interrupted join
   * can be resumed.
   */
  async admit(secret: string | undefined): Promise<JoinOffer> {
    const offers = await this.offers.read();
    if (secret === undefined || !/^[A-Za-z0-9_-]{43}$/.test(secret)) {
      throw new JoinRefusal('join-key-tampered', 'The request carries no valid join secret', NEW_KEY_HINT);
    }
    if (offers.length === 0) {
      throw new JoinRefusal('join-key-foreign', 'This node offers no join key now', NEW_KEY_HINT);
    }
    const offer = offers.find(({ secretHash }) => secretMatches(secret, secretHash));
    if (offer === undefined) {
      throw new JoinRefusal(
        'join-key-foreign',
        'The secret matches no key that this node offers: a newer key has replaced it, or the key belongs to another host',
        NEW_KEY_HINT,
      );
    }
    if (offer.usedBy !== null && this.identity.member()?.machineId !== offer.usedBy.machineId) throw used(offer.usedBy);
    if (Date.parse(offer.expiresAt) <= this.clock.now().getTime()) {
      throw new JoinRefusal('join-key-expired', `The join key expired at ${offer.expiresAt}`, NEW_KEY_HINT);
    }
    return offer;
  }

  /** Like `admit`, but refuses a used key, because testing a node that has already joined is pointless. */
  async admitUnused(secret: string | undefined): Promise<JoinOffer> {
    const offer = await this.admit(secret);
    if (offer.usedBy !== null) throw used(offer.usedBy);
    return offer;
  }
}

export function used(by: { readonly clusterId: string }): JoinRefusal {
  return new JoinRefusal('join-key-used', `The join key was already used, by cluster ${by.clusterId}`, NEW_KEY_HINT);
}
