import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { id, JOIN_KEY_TTL_SECONDS } from '#libs/contracts';
import { hashSecret, secretMatches } from '#libs/join-key';
import type { StateDirectory } from '../../shared/state-directory.js';

const OFFER_FILE = 'join-offer.json';
const CERTIFICATE_FILE = 'join-certificate.json';
const CERTIFICATE_DAYS = 3650;

const joinOffer = z.strictObject({
  secretHash: z.string(),
  expiresAt: z.iso.datetime(),
  usedBy: z.strictObject({ clusterId: id, machineId: id }).nullable(),
});
export type JoinOffer = z.infer<typeof joinOffer>;
/** Older agents stored a single offer instead of a list. */
const joinOffers = z.union([z.array(joinOffer), joinOffer.transform((only) => [only])]);

/** How many keys stay valid at once. A key is kept if its join request may have reached a manager. */
const OFFERS_MAX = 4;

const joinCertificate = z.strictObject({ keyPem: z.string(), certificatePem: z.string() });
export type JoinCertificate = z.infer<typeof joinCertificate>;

/**
 * Stores the hashed secrets of the join keys that this host has offered. There is normally one key, plus the keys of
 * join requests that a manager has not answered yet. The file is read on every call, because `directorate-agent setup`
 * and `ask` write it from another process.
 */
export class JoinOfferStore {
  constructor(
    private readonly directory: StateDirectory,
    private readonly makeCertificate: (days: number) => Promise<JoinCertificate>,
  ) {}

  /** The self-signed certificate of the join API. It is created once, so that join keys survive an agent restart. */
  async certificate(): Promise<JoinCertificate> {
    const text =
      (await this.directory.read(CERTIFICATE_FILE)) ??
      (await this.directory.writeOnce(CERTIFICATE_FILE, JSON.stringify(await this.makeCertificate(CERTIFICATE_DAYS))));
    return joinCertificate.parse(JSON.parse(text));
  }

  /** Offers a new key. Earlier keys become invalid unless `isBeside` is set. */
  async create(now: Date, isBeside = false): Promise<{ secret: string; expiresAt: string }> {
    const secret = randomBytes(32).toString('base64url');
    const expiresAt = new Date(now.getTime() + JOIN_KEY_TTL_SECONDS * 1000).toISOString();
    const former = isBeside ? await this.read() : [];
    const kept = former.filter((offer) => offer.usedBy !== null || Date.parse(offer.expiresAt) > now.getTime());
    const offer = { secretHash: hashSecret(secret), expiresAt, usedBy: null };
    await this.save([...kept.slice(1 - OFFERS_MAX), offer]);
    return { secret, expiresAt };
  }

  /** Returns the offered keys, oldest first. */
  async read(): Promise<JoinOffer[]> {
    const text = await this.directory.read(OFFER_FILE);
    return text === null ? [] : joinOffers.parse(JSON.parse(text));
  }

  /** Invalidates one key and keeps the others. */
  async withdraw(secret: string): Promise<void> {
    await this.save((await this.read()).filter((offer) => !secretMatches(secret, offer.secretHash)));
  }

  /** Invalidates all keys except this one. */
  async keepOnly(secret: string): Promise<void> {
    await this.save((await this.read()).filter((offer) => secretMatches(secret, offer.secretHash)));
  }

  /** Marks the key as used and invalidates all others. */
  async markUsed(offer: JoinOffer, usedBy: NonNullable<JoinOffer['usedBy']>): Promise<void> {
    await this.save([{ ...offer, usedBy }]);
  }

  private async save(offers: readonly JoinOffer[]): Promise<void> {
    await this.directory.write(OFFER_FILE, JSON.stringify(offers));
  }
}
