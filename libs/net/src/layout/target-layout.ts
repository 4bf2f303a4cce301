import type { NetworkSettings } from '#libs/contracts';
import { findLink, hasAddress, type Layout, type LayoutAddress, type LayoutLink } from './layout.js';

type Bonds = NetworkSettings['bonds'];

/** Returns the device that has a device's addresses once the bonds `former` are replaced by `next`. */
export function deviceAfter(device: string, former: Bonds, next: Bonds): string {
  if (next.some(({ name }) => name === device)) return device;
  const port = former.find(({ name }) => name === device)?.members[0] ?? device;
  return next.find(({ members }) => members.includes(port))?.name ?? port;
}

function targetLinks(observed: Layout, former: Bonds, next: Bonds): LayoutLink[] {
  const isOurs = (name: string | null): boolean => [...former, ...next].some((bond) => bond.name === name);
  const bonded = next.flatMap(({ name, members }): LayoutLink[] => {
    // A bond must also come up with a failed network card.
    const ports = members.flatMap((member) => findLink(observed, member) ?? []);
    const mtu = (findLink(observed, name) ?? ports[0])?.mtu;
    if (mtu === undefined) return [];
    const bond = { name, mtu, isUp: true, isBond: true, master: null, parent: null };
    return [bond, ...ports.map((port) => ({ ...port, master: name, isUp: true }))];
  });
  const others = observed.links
    .filter(({ name }) => !isOurs(name) && !bonded.some((link) => link.name === name))
    .map((link) => (isOurs(link.master) ? { ...link, master: null, isUp: false } : link));
  return [...bonded, ...others];
}

/** Returns the layout that a host has after its settings have changed from `former` to `next`. */
export function targetLayout(observed: Layout, former: NetworkSettings, next: NetworkSettings): Layout {
  const moved = (device: string): string => deviceAfter(device, former.bonds, next.bonds);
  const links = targetLinks(observed, former.bonds, next.bonds);
  const replaced = [...former.addresses, ...next.addresses, ...next.removedAddresses];
  const addresses: LayoutAddress[] = [
    ...observed.addresses.filter(({ address }) => !hasAddress(replaced, address)),
    ...next.addresses,
  ]
    .map((one) => ({ ...one, device: moved(one.device) }))
    .filter(({ device }) => findLink({ links }, device) !== undefined);
  const needed = new Set([
    ...next.addresses.map(({ device }) => device),
    ...former.bonds.map(({ name }) => moved(name)),
  ]);
  const routes = observed.routes.map((route) => {
    const words = route.map((word, at) => (route[at - 1] === 'dev' ? moved(word) : word));
    const source = words.find((_word, at) => words[at - 1] === 'src');
    const isSourceGone = hasAddress(observed.addresses, source) && !hasAddress(addresses, source);
    return isSourceGone ? words.toSpliced(words.indexOf('src'), 2) : words;
  });
  return {
    ...observed,
    links: links.map((link) => (needed.has(link.name) ? { ...link, isUp: true } : link)),
    addresses,
    routes,
  };
}
