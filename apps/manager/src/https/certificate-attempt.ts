import { AcmeError, type AcmeSession, type IssuedCertificate, isWildcard, type NameCheck } from '#libs/acme';
import { messageOf } from '#libs/errors';
import type { Hold, Issued, Progress, Renewal, Wait, WaitingName } from './model/automatic-certificate.js';
import { PASSING_PROBLEM_MS } from './model/https-status.js';
import { statusOfCertificate } from '../sites/core/certificate.js';
import { type AuthorityEntity, markOf } from './authority.js';
import type { AuthoritySessions } from './authority-sessions.js';
import type { NameChecks, WantedNames } from './name-checks.js';
import { OrderPlacement, type PlacementContext, type Subject } from './order-placement.js';
import { addHolds, findHold, isWorthWaitingFor, shouldKeepImported } from './order-rules.js';
import { planRenewal, type StoredCertificate } from './renewal-plans.js';

export interface AttemptContext extends PlacementContext, Pick<Subject, 'certificateId' | 'customerId'> {
  /** In the order in which they are tried. */
  readonly authorities: readonly AuthorityEntity[];
  readonly sessions: AuthoritySessions;
  readonly checks: NameChecks;
  /** Stores the progress in the middle of the attempt. */
  readonly save: (progress: Progress) => Promise<void>;
}

export interface AttemptResult {
  readonly progress: Progress;
  readonly obtained: (IssuedCertificate & { readonly issued: Issued }) | null;
  /** True if the cause of a failure is expected to be gone within seconds. */
  readonly shouldRepeatSoon: boolean;
}

/** What one CA would be able to issue. */
interface Offer {
  readonly authority: AuthorityEntity;
  /** Null if the CA is down. */
  readonly session: AcmeSession | null;
  readonly names: readonly string[];
  readonly obstacles: ReadonlyMap<string, Obstacle>;
  /** Why the CA cannot be asked now. */
  readonly refusal: string | null;
}

type Obstacle = Pick<Extract<NameCheck, { isReady: false }>, 'reason' | 'isTransient' | 'isElsewhere'>;

/** One attempt to get a certificate that covers all wanted names and is not due for renewal. */
export class CertificateAttempt {
  private readonly checked = new Map<string, Promise<Map<string, NameCheck>>>();
  private shouldRepeatSoon = false;
  /** Until when the rate limits of each CA delay the order. */
  private waits: Omit<Wait, 'sinceMs'>[] = [];

  constructor(
    private readonly context: AttemptContext,
    private readonly wanted: WantedNames,
    private readonly present: StoredCertificate | null,
    private progress: Progress,
  ) {}

  async run(): Promise<AttemptResult> {
    const marks = this.context.authorities.map(markOf);
    const isCurrent = ({ authority, name }: Hold): boolean =>
      marks.includes(authority) && (name === null || this.wanted.names.includes(name));
    this.update({ holds: this.progress.holds.filter(isCurrent) });
    await this.updateRenewalTime();
    const obtained = await this.obtain();
    const [first] = this.waits.toSorted((one, other) => one.untilMs - other.untilMs);
    this.update({
      wait: first === undefined ? null : { ...first, sinceMs: this.progress.wait?.sinceMs ?? this.nowMs() },
    });
    return { progress: this.progress, obtained, shouldRepeatSoon: this.shouldRepeatSoon };
  }

  private async obtain(): Promise<AttemptResult['obtained']> {
    const isRenewal = this.present !== null && (this.progress.renewal?.atMs ?? 0) <= this.nowMs();
    const missing = this.wanted.names.filter((name) => isRenewal || !this.isCovered(name));
    // Names that are already covered need a check only if there will be an order.
    let offers = await this.collectOffers(missing);
    if (offers.some(({ names }) => names.length > 0) && missing.length < this.wanted.names.length)
      offers = await this.collectOffers(this.wanted.names);
    const [best] = offers;
    this.noteWaiting(best?.obstacles ?? new Map());
    const useful = offers.filter(({ names }) => names.some((name) => missing.includes(name)));
    const refusals: string[] = [];
    for (const offer of useful) {
      const { authority, session, refusal } = offer;
      const hold = findHold(this.progress.holds, markOf(authority), null, this.nowMs());
      if (hold?.isRateLimit === true) this.noteWait(authority, hold);
      else if (refusal !== null || session === null) refusals.push(`${authority.name}: ${refusal ?? ''}`);
      else if (!this.wouldLoseName(offer, best?.names ?? [], isRenewal)) {
        const obstacle = await this.findObstacle(offer);
        if (obstacle !== null) return this.noteProblem(obstacle);
        const outcome = await this.order(offer, session);
        if (typeof outcome === 'string') refusals.push(`${authority.name}: ${outcome}`);
        else if (outcome !== null) return outcome;
      }
    }
    return this.noteProblem(refusals.length === 0 ? null : refusals.join(' '), true);
  }

  /** The CA that can issue the most names comes first. Among equals, the priority decides. */
  private async collectOffers(names: readonly string[]): Promise<Offer[]> {
    if (names.length === 0) return [];
    const offers = await Promise.all(this.context.authorities.map((authority) => this.makeOffer(authority, names)));
    return offers.toSorted((one, other) => other.names.length - one.names.length);
  }

  private async makeOffer(authority: AuthorityEntity, candidates: readonly string[]): Promise<Offer> {
    const hold = (name: string | null): Hold | undefined =>
      findHold(this.progress.holds, markOf(authority), name, this.nowMs());
    const { session, failure } = await this.context.sessions.connect(authority).then(
      (connected) => ({ session: connected, failure: null }),
      (error: unknown) => ({ session: null, failure: messageOf(error) }),
    );
    const identities = (await session?.directory())?.meta?.caaIdentities?.map((name) => name.toLowerCase());
    const checks = await this.checkNames(authority, candidates);
    const obstacles = new Map<string, Obstacle>();
    const names: string[] = [];
    // If there are too many names, those that have a certificate keep it.
    const covered = this.wanted.names.filter((name) => this.isCovered(name));
    const kept = covered.filter((name) => !candidates.includes(name)).length;
    for (const name of new Set([...covered.filter((one) => candidates.includes(one)), ...candidates])) {
      const obstacle = findNameObstacle(authority, identities, checks.get(name), hold(name), kept + names.length);
      if (obstacle === null) names.push(name);
      else obstacles.set(name, obstacle);
    }
    return { authority, session, names, obstacles, refusal: failure ?? hold(null)?.reason ?? null };
  }

  /** CAs that see the network in the same way share one check. */
  private checkNames({ spec }: AuthorityEntity, names: readonly string[]): Promise<Map<string, NameCheck>> {
    const key = JSON.stringify([spec.nameServers, spec.publicAddresses, spec.validationPort, names]);
    const checks = this.checked.get(key) ?? this.context.checks.checkNames({ ...this.wanted, names }, spec);
    this.checked.set(key, checks);
    return checks;
  }

  /** Visitors of a name that the next certificate lacks would get a warning, so a passing fault must not drop it. */
  private wouldLoseName({ names, obstacles }: Offer, possible: readonly string[], isRenewal: boolean): boolean {
    const { present } = this;
    if (present === null) return false;
    const lost = this.wanted.names.filter((name) => this.isCovered(name) && !names.includes(name));
    if (lost.length > 0 && shouldKeepImported(present.issued, names, this.nowMs())) return true;
    return lost.some((name) => {
      // A better CA can issue the name, so wait for that CA for as long as the certificate allows.
      if (possible.includes(name)) return isWorthWaitingFor(this.nowMs(), present.issued, this.nowMs());
      const sinceMs = this.progress.waiting.find((one) => one.name === name)?.sinceMs ?? this.nowMs();
      const mayPass = isRenewal || obstacles.get(name)?.isTransient === true;
      return mayPass && isWorthWaitingFor(sinceMs, present.issued, this.nowMs());
    });
  }

  private async findObstacle({ authority, names }: Offer): Promise<string | null> {
    const [{ checks }, wanted] = [this.context, { ...this.wanted, names: names.filter((name) => !isWildcard(name)) }];
    if (wanted.names.length === 0) return null;
    const unready =
      (await checks.findUnreadyNode(wanted, authority.spec)) ??
      (await checks.findUnreadyService(wanted, authority.spec));
    const waitedMs = this.nowMs() - (this.progress.problem?.sinceMs ?? this.nowMs());
    this.shouldRepeatSoon ||= unready !== null && waitedMs < PASSING_PROBLEM_MS;
    return unready;
  }

  /** Returns the certificate, or why the CA did not issue it, or null if the order waits for a rate limit. */
  private async order(offer: Offer, session: AcmeSession): Promise<AttemptResult['obtained'] | string> {
    const { authority, obstacles } = offer;
    const subject: Subject = {
      certificateId: this.context.certificateId,
      customerId: this.context.customerId,
      present: this.present,
      signal: this.wanted.signal,
      readProgress: () => this.progress,
      update: (change) => this.update(change),
      save: () => this.context.save(this.progress),
    };
    const placement = await new OrderPlacement(this.context, subject, authority, session).run(offer.names);
    if ('error' in placement) return this.noteRefusal(offer, placement.error, placement.isPaused);
    if ('certificate' in placement) this.waits = [];
    if (placement.wait !== null) this.noteWait(authority, placement.wait);
    if (!('certificate' in placement)) return null;
    const { certificate, names } = placement;
    // An order from an earlier attempt lacks the names that have become ready since.
    this.shouldRepeatSoon ||= placement.wait === null && names.length < offer.names.length;
    const issued = describe(certificate.chainPem, authority, names);
    const holds = this.progress.holds.filter(({ name }) => name !== null && !names.includes(name));
    this.update({
      holds,
      problem: null,
      renewal: await this.planRenewal({ chain: certificate.chainPem, issued }, null),
    });
    this.noteWaiting(obstacles);
    return { ...certificate, issued };
  }

  private noteRefusal({ authority, names }: Offer, error: unknown, isPaused: boolean): string {
    const isRateLimit = error instanceof AcmeError && error.type === 'rateLimited';
    const isAboutNames = error instanceof AcmeError && names.some((name) => error.refusedNames.has(name));
    // The next attempt leaves out the refused names, or finds out how long the order waits.
    if (isAboutNames || isRateLimit) this.shouldRepeatSoon = true;
    else this.context.sessions.reconnect(authority);
    if (!isPaused || !isRateLimit)
      this.update({ holds: addHolds(this.progress.holds, markOf(authority), error, this.nowMs()) });
    return messageOf(error);
  }

  private noteWait({ name }: AuthorityEntity, { reason, untilMs }: Omit<Wait, 'sinceMs'>): void {
    this.waits.push({ reason: `${name}: ${reason}`, untilMs });
  }

  private async updateRenewalTime(): Promise<void> {
    const { renewal } = this.progress;
    if (this.present === null || (renewal !== null && renewal.askAtMs > this.nowMs())) return;
    this.update({ renewal: await this.planRenewal(this.present, renewal) });
  }

  private planRenewal(certificate: StoredCertificate, known: Renewal | null): Promise<Renewal> {
    const authority = this.context.authorities.find(({ id }) => id === certificate.issued.authorityId);
    const session = authority === undefined ? null : this.context.sessions.connect(authority);
    return planRenewal(certificate, session, known, this.nowMs());
  }

  private noteWaiting(obstacles: ReadonlyMap<string, Obstacle>): void {
    const since = new Map(this.progress.waiting.map(({ name, sinceMs }) => [name, sinceMs]));
    const waiting = [...obstacles].map(([name, { reason, isElsewhere = false }]): WaitingName => ({
      name,
      reason,
      isElsewhere,
      sinceMs: since.get(name) ?? this.nowMs(),
    }));
    this.update({ waiting });
    this.shouldRepeatSoon ||= waiting.some(
      ({ name, sinceMs }) => obstacles.get(name)?.isTransient === true && this.nowMs() - sinceMs < PASSING_PROBLEM_MS,
    );
  }

  private noteProblem(reason: string | null, isRefusal = false): null {
    const sinceMs = this.progress.problem?.sinceMs ?? this.nowMs();
    this.update({ problem: reason === null ? null : { reason, sinceMs, isRefusal } });
    return null;
  }

  private update(change: Partial<Progress>): void {
    this.progress = { ...this.progress, ...change };
  }

  private isCovered(name: string): boolean {
    return this.present?.issued.names.includes(name) === true;
  }

  private nowMs(): number {
    return this.context.clock.now().getTime();
  }
}

/** `identities` are the names by which CAA records refer to the CA. `taken` is the number of names in the order so far. */
function findNameObstacle(
  { name: authority, spec }: AuthorityEntity,
  identities: readonly string[] | undefined,
  check: NameCheck | undefined,
  hold: Hold | undefined,
  taken: number,
): Obstacle | null {
  if (check?.isReady === false) return check;
  const allowed = check?.allowedIssuers ?? null;
  // If the CA does not say how CAA records name it, only the CA knows whether they allow it.
  if (allowed !== null && (allowed.length === 0 || identities?.some((one) => allowed.includes(one)) === false)) {
    const advice = identities?.[0] === undefined ? 'Change the records.' : `Add a CAA record for ${identities[0]}.`;
    const issuers = allowed.length === 0 ? 'no CA' : `only ${allowed.join(', ')}`;
    return { reason: `Its CAA records allow ${issuers}. ${advice}`, isTransient: false };
  }
  if (hold !== undefined) return { reason: `${authority} refused it: ${hold.reason}`, isTransient: true };
  return taken < spec.maxNames
    ? null
    : { reason: `A certificate from ${authority} holds at most ${spec.maxNames} names.`, isTransient: false };
}

/** `ordered` can have names that the certificate covers only by a wildcard. */
function describe(chain: string, { id, name }: AuthorityEntity, ordered: readonly string[]): Issued {
  const { names, issuer, notBefore, expiresAt } = statusOfCertificate(chain);
  return {
    authorityId: id,
    authorityName: name,
    issuer,
    names: [...new Set([...names, ...ordered])],
    notBeforeMs: notBefore.getTime(),
    expiresAtMs: expiresAt.getTime(),
  };
}
