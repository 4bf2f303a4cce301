import { z } from 'zod';

export interface LayoutLink {
  readonly name: string;
  readonly mtu: number;
  readonly isUp: boolean;
  readonly isBond: boolean;
  /** The bond or bridge of which the link is a member. */
  readonly master: string | null;
  /** The device on which a VLAN or macvlan is built. */
  readonly parent: string | null;
}

export interface LayoutAddress {
  readonly device: string;
  readonly address: string;
  readonly prefixLength: number;
  /** The other end of a point-to-point address. */
  readonly peer?: string | undefined;
}

/** A host's links with their static addresses and routes. It excludes what the cluster moves between nodes. */
export interface Layout {
  readonly links: readonly LayoutLink[];
  readonly addresses: readonly LayoutAddress[];
  /** Each route is a list of arguments for ip-route(8). */
  readonly routes: readonly (readonly string[])[];
  /** The devices that have an IPv4 address from DHCP. */
  readonly leasedDevices: readonly string[];
}

const addressJson = z.object({
  local: z.string(),
  address: z.string().optional(),
  prefixlen: z.number(),
  dynamic: z.boolean().default(false),
});
const linksJson = z.array(
  z.object({
    ifname: z.string(),
    mtu: z.number(),
    flags: z.array(z.string()),
    master: z.string().nullish(),
    link: z.string().nullish(),
    linkinfo: z.object({ info_kind: z.string().optional() }).optional(),
    addr_info: z.array(addressJson).default([]),
  }),
);

/** Flags that ip(8) prints, but does not accept. */
const ROUTE_STATES = new Set(['', '\\', 'linkdown', 'dead', 'offload', 'trap', 'rt_offload', 'rt_trap']);

const parseStaticRoutes = (text: string, everywhere: string): string[][] =>
  text
    .split('\n')
    .filter((line) => line.includes(' dev ') && !/ (proto (kernel|ra)|table local|expires) /.test(line))
    .map((line) =>
      line
        .replace(/^default/, everywhere)
        .split(/\s+/)
        .filter((word) => !ROUTE_STATES.has(word)),
    );

/** Parses `ip -d -j addr show`, and `ip -o route show table all` for each family. */
export function parseLayout(
  output: { readonly addresses: string; readonly routes4: string; readonly routes6: string },
  isClusterAddress: (device: string, address: string) => boolean,
): Layout {
  const links = linksJson.parse(JSON.parse(output.addresses)).filter(({ ifname }) => ifname !== 'lo');
  const own = links
    .flatMap(({ ifname, addr_info }) => addr_info.map((one) => ({ ...one, device: ifname })))
    .filter(({ device, local }) => !local.startsWith('fe80:') && !isClusterAddress(device, local));
  return {
    links: links.map(({ ifname, mtu, flags, master, link, linkinfo }) => ({
      name: ifname,
      mtu,
      isUp: flags.includes('UP'),
      isBond: linkinfo?.info_kind === 'bond',
      master: master ?? null,
      parent: linkinfo?.info_kind === 'veth' ? null : (link ?? null),
    })),
    addresses: own
      .filter(({ dynamic }) => !dynamic)
      .map(({ device, local, prefixlen, address }) => ({
        device,
        address: local,
        prefixLength: prefixlen,
        peer: address,
      })),
    routes: [...parseStaticRoutes(output.routes4, '0.0.0.0/0'), ...parseStaticRoutes(output.routes6, '::/0')],
    leasedDevices: own.filter(({ dynamic, local }) => dynamic && !local.includes(':')).map(({ device }) => device),
  };
}

export const findLink = ({ links }: Pick<Layout, 'links'>, name: string | null | undefined): LayoutLink | undefined =>
  links.find((link) => link.name === name);

export const hasAddress = (list: readonly LayoutAddress[], address: string | undefined): boolean =>
  list.some((one) => one.address === address);
