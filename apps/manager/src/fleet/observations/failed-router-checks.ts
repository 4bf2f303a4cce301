import type { MachineReport, RouterCheckResult } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';

export type RouterReport = Pick<MachineReport, 'routerCheck' | 'routing' | 'overlay'>;

/** Lists a node's failed router checks, except for addresses that their provider is still moving. */
export function listFailedChecks({ routerCheck, routing = [] }: RouterReport = {}): Pick<
  RouterCheckResult,
  'address' | 'router' | 'isHeld'
>[] {
  const failed = routerCheck?.results.filter(({ isDelivered }) => !isDelivered) ?? [];
  const moving = routing.filter(({ confirmedAt }) => confirmedAt === null);
  return failed.filter(({ address }) => !moving.some((one) => isInNetwork(address, one.address, one.prefixLength)));
}
