import type { SmsClass, SmsLink, SmsRoute, SmsSection } from '#libs/contracts';
import { prefixesOf } from '../numbers/prefixes.js';

export interface RoutedMessage {
  /** International digits. */
  readonly to: string;
  readonly from: string;
  /** Null: the gateway itself sends it, as the answer to a keyword. */
  readonly accountId: string | null;
  readonly class: SmsClass;
  /** A link that has just failed it: taken only when there is no other. */
  readonly avoidLinkId?: string | null;
  /** How often it was tried. Absent: never. */
  readonly attempts?: number;
}

/** How a link is now, wherever it is held. */
export interface LinkState {
  /** Why it takes nothing; null: it works. */
  readonly trouble: string | null;
  /** Messages that wait for it or are under way. */
  readonly outstanding: number;
}

/** Why a route was taken or not. */
export interface RouteTrial {
  readonly routeId: string;
  readonly name: string;
  readonly isChosen: boolean;
  readonly reason: string;
}

/** No link: the message waits until one works. No route: there is none for it, and waiting would not help. */
export interface RouteChoice {
  readonly route: SmsRoute | null;
  readonly linkId: string | null;
  /** A link of a route that fits was passed over. */
  readonly isDetour: boolean;
}

/** After so many a message leaves its route: else it could be the trial of a resting link each time that it is due. */
const ATTEMPTS_ON_A_ROUTE = 3;

type Part = Pick<SmsSection, 'routes' | 'links'>;

/** Finds the way of messages: the first route that fits and has a link that works. */
export class SmsRouter {
  private readonly links: ReadonlyMap<string, SmsLink>;
  private readonly routes: readonly SmsRoute[];
  /** Prefix → places of its routes in their order; the empty one has those that take any number. */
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
    let waiting: SmsRoute | null = null;
    let lastResort: RouteChoice | null = null;
    for (const route of this.candidates(message.to)) {
      if (misfit(route, message) !== null) continue;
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

  /** A choice that was just made, in one line for the record of its message. */
  why(message: RoutedMessage, states: ReadonlyMap<string, LinkState>, { route, linkId }: RouteChoice): string {
    if (route === null) return 'no route is for it';
    const fitting = this.candidates(message.to).filter((one) => misfit(one, message) === null);
    const tried = linkId === null ? fitting : fitting.slice(0, fitting.indexOf(route) + 1);
    const ids = new Set(
      tried.flatMap(({ links }) => links.filter(({ weight }) => weight > 0).map((one) => one.linkId)),
    );
    const passed = [...ids].flatMap((id) => {
      const trouble =
        states.get(id)?.trouble ?? (id === message.avoidLinkId ? 'it has just failed this message' : null);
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

  /** The same choice with what spoke for and against each route. */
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
      return 'the number begins with none of its prefixes';
    }
    const against = misfit(route, message);
    if (against !== null) return against;
    if (route === choice.route && choice.linkId !== null) {
      return `it fits, and takes the link ${this.links.get(choice.linkId)?.name ?? choice.linkId}: ${CHOICES[route.choice]}`;
    }
    const troubles = route.links.map((one) => {
      const name = this.links.get(one.linkId)?.name ?? one.linkId;
      return `${name}: ${one.weight === 0 ? 'its weight is 0' : (states.get(one.linkId)?.trouble ?? 'not known')}`;
    });
    if (this.usable(route, states).length === 0) return `it fits, but no link of it works (${troubles.join('; ')})`;
    return 'it fits, but a route before it does so, too';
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
      ({ linkId, weight }) => weight > 0 && this.links.has(linkId) && states.get(linkId)?.trouble === null,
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
    if (route.choice === 'weighted') return this.drawn(links);
    const load = ({ linkId, weight }: (typeof links)[number]): number =>
      (states.get(linkId)?.outstanding ?? 0) / weight;
    const cost = ({ linkId }: (typeof links)[number]): number =>
      route.choice === 'cheapest' ? (this.links.get(linkId)?.cost ?? 0) : 0;
    const best = links.reduce((one, other) => ((cost(other) - cost(one) || load(other) - load(one)) < 0 ? other : one));
    return best.linkId;
  }

  private drawn(links: SmsRoute['links']): string | null {
    let left = this.random() * links.reduce((sum, { weight }) => sum + weight, 0);
    return (links.find(({ weight }) => (left -= weight) < 0) ?? links.at(-1))?.linkId ?? null;
  }
}

const CHOICES: Readonly<Record<SmsRoute['choice'], string>> = {
  order: 'it is the first that works',
  weighted: 'it was drawn by weight',
  'least-outstanding': 'it has the least to do for its weight',
  cheapest: 'it is the cheapest that works',
};

/** Why a route is not for a message, whatever its number; null: it is. */
function misfit({ senders, accountIds, classes }: SmsRoute, message: RoutedMessage): string | null {
  if (senders.length > 0 && !senders.includes(message.from)) return 'it is for other senders';
  if (accountIds.length > 0 && (message.accountId === null || !accountIds.includes(message.accountId))) {
    return 'it is for other accounts';
  }
  return classes.length > 0 && !classes.includes(message.class) ? `it takes no ${message.class} messages` : null;
}
