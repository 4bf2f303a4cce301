import type { NetworkSettings } from '#libs/contracts';
import { findLink, type Layout, type LayoutAddress } from './layout.js';
import { targetLayout } from './target-layout.js';

export interface LayoutPlan {
  /** Lines for `ip -batch`. */
  readonly steps: readonly string[];
  /** Lines for `ip -force -batch` that restore the observed layout, however many of the steps have run. */
  readonly undo: readonly string[];
}

const addressText = ({ address, peer, prefixLength, device }: LayoutAddress): string =>
  `${address}${peer === undefined ? '' : ` peer ${peer}`}/${prefixLength} dev ${device}`;

function addressStep(one: LayoutAddress): string {
  // Duplicate address detection would keep routes from using an IPv6 address as their source.
  if (one.address.includes(':')) return `addr replace ${addressText(one)} nodad`;
  return `addr replace ${addressText(one)}${one.peer === undefined ? ' brd +' : ''}`;
}

const missingIn = (other: Layout, { addresses }: Layout): LayoutAddress[] => {
  const present = new Set(other.addresses.map(addressText));
  return addresses.filter((one) => !present.has(addressText(one)));
};

function stepsBetween(from: Layout, to: Layout): string[] {
  const created = to.links.filter(({ name }) => findLink(from, name) === undefined);
  const deleted = from.links.filter(({ name }) => findLink(to, name) === undefined);
  const moved = to.links.filter(({ name, master }) => (findLink(from, name)?.master ?? null) !== master);
  const switched = to.links.filter((link) => moved.includes(link) || findLink(from, link.name)?.isUp !== link.isUp);
  const [lost, gained] = [missingIn(to, from), missingIn(from, to)];
  // The kernel removes secondary addresses and routes together with an address, so these devices get all of theirs again.
  const touched = new Set([...[...lost, ...gained].map(({ device }) => device), ...switched.map(({ name }) => name)]);
  const routes = to.routes.filter((words) => words.some((word, at) => words[at - 1] === 'dev' && touched.has(word)));
  return [
    ...created.map(({ name, mtu }) => `link add name ${name} mtu ${mtu} type bond mode active-backup miimon 100`),
    ...lost.toReversed().map((one) => `addr del ${addressText(one)}`),
    ...moved.flatMap(({ name, master }) =>
      master === null
        ? []
        : [`addr flush dev ${name}`, `link set dev ${name} down`, `link set dev ${name} master ${master}`],
    ),
    ...moved.filter(({ master }) => master === null).map(({ name }) => `link set dev ${name} nomaster`),
    ...deleted.map(({ name }) => `link del dev ${name}`),
    ...switched.map(({ name, isUp }) => `link set dev ${name} ${isUp ? 'up' : 'down'}`),
    ...to.addresses.filter(({ device }) => touched.has(device)).map(addressStep),
    // A gateway must be reachable before a route can use it.
    ...routes
      .toSorted((one, other) => Number(one.includes('via')) - Number(other.includes('via')))
      .map((words) => `route replace ${words.join(' ')}`),
  ];
}

/** Plans the change from one node's settings to the next. With equal settings, the plan restores them, as after a boot. */
export function planLayout(observed: Layout, former: NetworkSettings, next: NetworkSettings): LayoutPlan {
  const target = targetLayout(observed, former, next);
  // A bond that is created again gets the MAC of the member that joins first.
  const isFirst = (name: string): number => Number(former.bonds.some(({ members }) => members[0] === name));
  const links = observed.links.toSorted((one, other) => isFirst(other.name) - isFirst(one.name));
  return { steps: stepsBetween(observed, target), undo: stepsBetween(target, { ...observed, links }) };
}
