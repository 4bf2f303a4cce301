import { DomainError } from '#libs/errors';
import type { PairSetup, Standing } from '../pair-setup.js';
import { isServer, type Member, MEMBERS, SERVICE_URL, type Variant } from '../topology.js';
import type { NodeTally, Tally, TallyView } from './tally.js';

export interface Power {
  off(member: Member): Promise<void>;
  on(member: Member): Promise<void>;
}

export interface GuideParts {
  readonly variant: Variant;
  readonly tally: Tally;
  readonly power: Power;
  readonly sms: { sendAgain(): Promise<string> } | null;
  readonly site: { writeHeadline(text: string): Promise<string> } | null;
  readonly blog: { findWriter(): Promise<string> } | null;
  readonly pairs: Pick<PairSetup, 'standings' | 'active'> | null;
}

type PowerState = 'running' | 'dying' | 'dead' | 'starting';

export interface GuideView extends TallyView {
  readonly variant: Variant;
  readonly url: string;
  readonly isManagerAway: boolean;
  readonly machines: readonly {
    readonly name: string;
    readonly state: PowerState | Standing['state'];
    readonly canBeKilled: boolean;
    readonly visits: NodeTally | null;
  }[];
}

const LOOK_EVERY_MS = 1000;

/** The guide page's actions on the demo's machines. These belong to the lab; the manager has no such actions. */
export class Guide {
  readonly #power = new Map<string, PowerState>();
  /** The state of each director and manager in its pair. Null if no manager answered. */
  #standings: readonly Standing[] | null = [];
  #lookAgainAtMs = 0;

  constructor(private readonly parts: GuideParts) {}

  /**
   * Returns the data for the guide page. This never waits for a manager, because the request counter must keep running
   * while the managers are down.
   */
  view(): GuideView {
    const { variant, tally } = this.parts;
    if (performance.now() >= this.#lookAgainAtMs) void this.#refreshStandings();
    const machines = MEMBERS[variant].map((member) => {
      const { name } = member;
      const standing = this.#standings?.find((one) => one.name === name);
      const power = this.#powerOf(name);
      const state = power === 'running' ? (standing?.state ?? power) : power;
      return {
        name,
        state,
        canBeKilled: this.#mortals.includes(member),
        visits: isServer(member) ? tally.of(name) : null,
      };
    });
    return { ...tally.view(), variant, url: SERVICE_URL, isManagerAway: this.#standings === null, machines };
  }

  /** Performs an action and returns a sentence that describes the result. */
  async act(action: string, text: string): Promise<string> {
    const { sms, site, blog } = this.parts;
    const [verb, name = ''] = action.split('/');
    if (action === 'kill/database-writer' && blog !== null)
      return this.#kill(await this.#find(await blog.findWriter()));
    if (verb === 'kill') return this.#kill(await this.#find(name));
    if (verb === 'revive') return this.#revive(await this.#find(name));
    if (action === 'sms' && sms !== null) return sms.sendAgain();
    if (action === 'headline' && site !== null) return site.writeHeadline(text);
    throw new DomainError('not-found', 'This demo has no such action.');
  }

  async #kill(member: Member): Promise<string> {
    this.#assert(member, 'running');
    this.parts.tally.forgetPauses();
    await this.#switch(member, 'dying', 'dead', () => this.parts.power.off(member));
    return `${member.name} is dead.`;
  }

  async #revive(member: Member): Promise<string> {
    this.#assert(member, 'dead');
    await this.#switch(member, 'starting', 'running', () => this.parts.power.on(member));
    return `${member.name} is running again.`;
  }

  /**
   * Switches a machine on or off. The final state is set even after a failure, so that the page offers the opposite
   * action, which restores a known state.
   */
  async #switch({ name }: Member, during: PowerState, after: PowerState, work: () => Promise<void>): Promise<void> {
    this.#power.set(name, during);
    await work().finally(() => this.#power.set(name, after));
  }

  #assert({ name }: Member, wanted: PowerState): void {
    const state = this.#powerOf(name);
    if (state !== wanted) throw new DomainError('conflict', `${name} is ${state}, so nothing was done.`);
  }

  async #find(word: string): Promise<Member> {
    const pair = (['director', 'manager'] as const).find((one) => word === `active-${one}`);
    const wanted = pair === undefined ? word : await this.#activeOf(pair);
    const member = this.#mortals.find(({ name }) => name === wanted);
    if (member !== undefined) return member;
    const names = this.#mortals.map(({ name }) => name).join(', ');
    throw new DomainError('not-found', `The machines that can be killed and brought back here: ${names || 'none'}.`);
  }

  async #activeOf(pair: Standing['pair']): Promise<string> {
    const { pairs } = this.parts;
    if (pairs === null)
      throw new DomainError('not-found', `This demo has only one ${pair}. Run npm start -- --pairs to get two.`);
    const active = (await pairs.active(pair)).find((name) => this.#powerOf(name) === 'running');
    if (active === undefined) throw new DomainError('conflict', `No ${pair} is active at the moment.`);
    return active;
  }

  async #refreshStandings(): Promise<void> {
    if (this.parts.pairs === null) return;
    this.#lookAgainAtMs = Infinity;
    this.#standings = await this.parts.pairs.standings().catch(() => null);
    this.#lookAgainAtMs = performance.now() + LOOK_EVERY_MS;
  }

  #powerOf(name: string): PowerState {
    return this.#power.get(name) ?? 'running';
  }

  /**
   * The machines that may be killed. The nodes that mount NFS may not be killed, because their mounts would stay in
   * the shared kernel.
   */
  get #mortals(): readonly Member[] {
    return {
      plain: MEMBERS.plain.filter(isServer),
      wordpress: MEMBERS.wordpress.filter(isServer),
      sites: [],
      pairs: MEMBERS.pairs,
    }[this.parts.variant];
  }
}
