import type { MessageOptions, SmsClass, SmsLink, SmsRoute, SmsSection } from '#libs/contracts';
import { prefixesOf } from '../numbers/prefixes.js';

export interface RoutedMessage {
  /** The number in international format, digits only. */
  readonly to: string;
  readonly from: string;
  /** Null if the message belongs to no account, such as the reply to a keyword. */
  readonly accountId: string | null;
  readonly class: SmsClass;
  /** A link on which the message has just failed. It is used only if there is no other. */
  readonly avoidLinkId?: string | null;
  /** The number of attempts so far. Absent means none. */
  readonly attempts?: number;
  readonly options?: Pick<MessageOptions, 'linkId'> | null | undefined;
}

/** The current state of a link, whichever gateway holds it. */
export interface LinkState {
  /** Why the link cannot accept messages, or null if it works. */
  readonly trouble: string | null;
  /** True while a working link moves to another gateway. Messages wait for it despite its trouble. */
  readonly isMoving?: boolean;
  /** The number of messages that are queued for the link or in flight. */
  readonly outstanding: number;
}

/** Why a route was or was not chosen. */
export interface RouteTrial {
  readonly routeId: string;
  readonly name: string;
  readonly isChosen: boolean;
  readonly reason: string;
}

/**
 * The result of routing a message. If no link was chosen, the message waits until a link works. If `route` is null, no
 * route matches the message, and waiting would not help.
 */
export interface RouteChoice {
  readonly route: SmsRoute | null;
  readonly linkId: string | null;
  /** True if a link of a matching route was skipped. */
  readonly isDetour: boolean;
}

/**
 * After this many attempts, a message moves on to the next route. Otherwise the same message could be used to test a
 * paused link every time that it is due.
 */
const ATTEMPTS_ON_A_ROUTE = 3;

type Part = Pick<SmsSection, 'routes' | 'links'>;

export const takesMessages = (state: LinkState | undefined): boolean =>
  state?.trouble === null || state?.isMoving === true;

/** Routes messages: chooses the first route that matches and has a working link. */
export class SmsRouter {
  private readonly links: ReadonlyMap<string, SmsLink>;
  private readonly routes: readonly SmsRoute[];
  /** Maps each prefix to the indexes of its routes, in order. The empty prefix has the routes that match any number. */
  private readonly byPrefix = new Map<string, number[]>();
  private readonly longestPrefix: number = 0;

  constructor(
    { routes, links }: Part,
    private readonly random: () => number = Math.random,
  ) {
    this.links = new Map(links.map((link) => [link.id, link]));
    this.routes = [...routes].sort((one, other) => one.order - other.order || (one.id < other.id ? -1 : 1));
    for (const [place, { prefixes }] of this.routes.entries()) {
      for (const prefix of prefixes.length === 0 ? [''] : new Set(prefixes)) {
        this.longestPrefix = Math.max(this.longestPrefix, prefix.length);
        const places = this.byPrefix.get(prefix);
        if (places === undefined) this.byPrefix.set(prefix, [place]);
        else places.push(place);
      }
    }
  }

  choose(message: RoutedMessage, states: ReadonlyMap<string, LinkState>): RouteChoice {
    const preferred = this.choosePreferred(message, states);
    if (preferred !== null) return preferred;
    let waiting: SmsRoute | null = null;
    let lastResort: RouteChoice | null = null;
    for (const route of this.candidates(message.to)) {
      if (findMismatch(route, message) !== null) continue;
      const usable = this.usable(route, states);
      const linkId = this.link(route, usable, message, states);
      if (linkId !== null) {
        const choice = { route, linkId, isDetour: waiting !== null || this.passesOver(route, usable, linkId) };
        if (linkId !== message.avoidLinkId || (message.attempts ?? 0) < ATTEMPTS_ON_A_ROUTE) return choice;
        lastResort ??= choice;
      }
      waiting ??= route;
    }
    return lastResort ?? { route: waiting, linkId: null, isDetour: waiting !== null };
  }

  /** A client may name a link, but gets it only if a route allows that link for the message. */
  private choosePreferred(message: RoutedMessage, states: ReadonlyMap<string, LinkState>): RouteChoice | null {
    const linkId = message.options?.linkId;
    if (linkId === undefined) return null;
    const route = this.candidates(message.to).find(
      (one) => findMismatch(one, message) === null && this.usable(one, states).some((link) => link.linkId === linkId),
    );
    return route === undefined ? null : { route, linkId, isDetour: false };
  }

  /** Explains a choice that was just made, in one line for the message's history. */
  describeChoice(
    message: RoutedMessage,
    states: ReadonlyMap<string, LinkState>,
    { route, linkId }: RouteChoice,
  ): string {
    if (route === null) return 'no route matches it';
    const fitting = this.candidates(message.to).filter((one) => findMismatch(one, message) === null);
    const tried = linkId === null ? fitting : fitting.slice(0, fitting.indexOf(route) + 1);
    const ids = new Set(
      tried.flatMap(({ links }) => links.filter(({ weight }) => weight > 0).map((one) => one.linkId)),
    );
    const passed = [...ids].flatMap((id) => {
      const trouble =
        states.get(id)?.trouble ?? (id === message.avoidLinkId ? 'this message has just failed on it' : null);
      return id === linkId || trouble === null ? [] : [`not ${this.links.get(id)?.name ?? id}: ${trouble}`];
    });
    const taken =
      linkId === null
        ? 'none of its links works'
        : `route ${route.name}, link ${this.links.get(linkId)?.name ?? linkId}: ${CHOICES[route.choice]}`;
    return [taken, ...passed].join('; ');
  }

  private passesOver({ links, choice }: SmsRoute, usable: SmsRoute['links'], linkId: string): boolean {
    if (usable.length === links.length) return false;
    const wanted = links.filter(({ weight }) => weight > 0);
    return choice === 'order' ? wanted[0]?.linkId !== linkId : usable.length < wanted.length;
  }

  /** Makes the same choice as `choose`, and adds the reason for or against each route. */
  explain(
    message: RoutedMessage,
    states: ReadonlyMap<string, LinkState>,
  ): RouteChoice & { readonly trials: readonly RouteTrial[] } {
    const choice = this.choose(message, states);
    const trials = this.routes.map((route): RouteTrial => {
      const isChosen = route === choice.route;
      return { routeId: route.id, name: route.name, isChosen, reason: this.reason(route, message, states, choice) };
    });
    return { ...choice, trials };
  }

  private reason(
    route: SmsRoute,
    message: RoutedMessage,
    states: ReadonlyMap<string, LinkState>,
    choice: RouteChoice,
  ): string {
    if (route.prefixes.length > 0 && !prefixesOf(message.to).some((prefix) => route.prefixes.includes(prefix))) {
      return 'the number matches none of its prefixes';
    }
    const against = findMismatch(route, message);
    if (against !== null) return against;
    if (route === choice.route && choice.linkId !== null) {
      return `it matches, and uses the link ${this.links.get(choice.linkId)?.name ?? choice.linkId}: ${CHOICES[route.choice]}`;
    }
    const troubles = route.links.map((one) => {
      const name = this.links.get(one.linkId)?.name ?? one.linkId;
      return `${name}: ${one.weight === 0 ? 'its weight is 0' : (states.get(one.linkId)?.trouble ?? 'not known')}`;
    });
    if (this.usable(route, states).length === 0)
      return `it matches, but none of its links works (${troubles.join('; ')})`;
    return 'it matches, but an earlier route matches too';
  }

  private candidates(to: string): SmsRoute[] {
    const places = new Set<number>();
    for (let length = Math.min(to.length, this.longestPrefix); length >= 0; length -= 1) {
      for (const place of this.byPrefix.get(to.slice(0, length)) ?? []) places.add(place);
    }
    const ordered = places.size > 1 ? [...places].sort((one, other) => one - other) : [...places];
    return ordered.map((place) => this.routes[place]).filter((route) => route !== undefined);
  }

  private usable(route: SmsRoute, states: ReadonlyMap<string, LinkState>): SmsRoute['links'] {
    return route.links.filter(
      ({ linkId, weight }) => weight > 0 && this.links.has(linkId) && takesMessages(states.get(linkId)),
    );
  }

  private link(
    route: SmsRoute,
    usable: SmsRoute['links'],
    { avoidLinkId }: RoutedMessage,
    states: ReadonlyMap<string, LinkState>,
  ): string | null {
    const others = usable.filter(({ linkId }) => linkId !== avoidLinkId);
    const links = others.length > 0 ? others : usable;
    const [first] = links;
    if (first === undefined || links.length === 1 || route.choice === 'order') return first?.linkId ?? null;
    if (route.choice === 'weighted') return this.drawByWeight(links);
    const load = ({ linkId, weight }: (typeof links)[number]): number =>
      (states.get(linkId)?.outstanding ?? 0) / weight;
    const cost = ({ linkId }: (typeof links)[number]): number =>
      route.choice === 'cheapest' ? (this.links.get(linkId)?.cost ?? 0) : 0;
    const best = links.reduce((one, other) => ((cost(other) - cost(one) || load(other) - load(one)) < 0 ? other : one));
    return best.linkId;
  }

  private drawByWeight(links: SmsRoute['links']): string | null {
    let left = this.random() * links.reduce((sum, { weight }) => sum + weight, 0);
    return (links.find(({ weight }) => (left -= weight) < 0) ?? links.at(-1))?.linkId ?? null;
  }
}

const CHOICES: Readonly<Record<SmsRoute['choice'], string>> = {
  order: 'it is the first that works',
  weighted: 'it was chosen at random, by weight',
  'least-outstanding': 'it has the fewest outstanding messages for its weight',
  cheapest: 'it is the cheapest that works',
};

/** Returns why a route does not match a message, regardless of its number, or null if it matches. */
function findMismatch({ senders, accountIds, classes }: SmsRoute, message: RoutedMessage): string | null {
  if (senders.length > 0 && !senders.includes(message.from)) return 'it is for other senders';
  if (accountIds.length > 0 && (message.accountId === null || !accountIds.includes(message.accountId))) {
    return 'it is for other accounts';
  }
  return classes.length > 0 && !classes.includes(message.class) ? `it is not for ${message.class} messages` : null;
}
