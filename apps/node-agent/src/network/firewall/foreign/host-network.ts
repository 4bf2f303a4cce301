import { z } from 'zod';
import { ADDRESS_FAMILIES, type AddressFamily, familyOf, hostPrefixLength, splitPrefix } from '#libs/domain';
import type { CommandRunner } from '#libs/host';
import { containsNetwork } from './foreign-firewall.js';

export interface HostNetwork {
  /** The families in which the host has a global address. */
  readonly families: readonly AddressFamily[];
  readonly addresses: readonly string[];
  /** Returns the interface on which packets from a source arrive. Without a source, that is the uplink. */
  findDevice(family: AddressFamily, source: string | undefined): string;
}

const links = z.array(
  z.object({ ifname: z.string().default(''), addr_info: z.array(z.object({ local: z.string().optional() })) }),
);
const routes = z.array(z.object({ dst: z.string(), dev: z.string().default('') }));

export async function readHostNetwork(commands: CommandRunner): Promise<HostNetwork> {
  const ask = async (...args: string[]): Promise<unknown> =>
    JSON.parse((await commands.run({ program: 'ip', args: ['-json', ...args] })).stdout);
  const own = links
    .parse(await ask('address', 'show', 'scope', 'global'))
    .flatMap(({ ifname, addr_info }) =>
      addr_info.flatMap(({ local }) => (local === undefined ? [] : { ifname, local })),
    );
  const tables = { ipv4: routes.parse(await ask('-4', 'route')), ipv6: routes.parse(await ask('-6', 'route')) };
  return {
    families: ADDRESS_FAMILIES.filter((family) => own.some(({ local }) => familyOf(local) === family)),
    addresses: own.map(({ local }) => local),
    findDevice: (family, source) => {
      const lengthOf = (dst: string): number =>
        dst === 'default' ? 0 : (splitPrefix(dst).prefixLength ?? hostPrefixLength(family));
      const [best] = tables[family]
        .filter(({ dst }) => dst === 'default' || containsNetwork(dst, source, family))
        .sort((one, other) => lengthOf(other.dst) - lengthOf(one.dst));
      return best?.dev ?? own.find(({ ifname }) => ifname !== 'lo')?.ifname ?? '';
    },
  };
}
