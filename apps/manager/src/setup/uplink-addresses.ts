import { z } from 'zod';
import { isPrivateAddress } from '#libs/domain';
import type { CommandRunner } from '#libs/installation';

const routesJson = z.array(
  z.object({
    dev: z.string().optional(),
    prefsrc: z.string().optional(),
    nexthops: z.array(z.object({ dev: z.string() })).optional(),
  }),
);
const flag = z.boolean().default(false);
const addressJson = z.object({
  local: z.string(),
  scope: z.string(),
  temporary: flag,
  deprecated: flag,
  dadfailed: flag,
});
const devicesJson = z.array(z.object({ ifname: z.string(), addr_info: z.array(addressJson) }));

/** Finds the address of one family at which the Internet reaches this host. Null if there is no default route. */
export async function findUplinkAddress(commands: CommandRunner, family: '-4' | '-6'): Promise<string | null> {
  const read = async (...args: string[]): Promise<unknown> =>
    JSON.parse((await commands.run({ program: 'ip', args: ['-json', family, ...args] })).stdout.trim() || '[]');
  // The route with the lowest metric comes first.
  const [route] = routesJson.parse(await read('route', 'show', 'default'));
  const device = route?.dev ?? route?.nexthops?.[0]?.dev;
  const stable = devicesJson
    .parse(await read('address', 'show'))
    .filter(({ ifname }) => ifname === device)
    .flatMap((one) => one.addr_info)
    .filter(
      ({ scope, temporary, deprecated, dadfailed }) => scope === 'global' && !temporary && !deprecated && !dadfailed,
    )
    .map(({ local }) => local);
  // Some providers put a private address beside the public one.
  const reachable = stable.every(isPrivateAddress) ? stable : stable.filter((address) => !isPrivateAddress(address));
  return reachable.find((address) => address === route?.prefsrc) ?? reachable[0] ?? null;
}
