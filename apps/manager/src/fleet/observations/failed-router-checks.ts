import type { MachineReport, RouterCheckResult } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';

export type RouterReport = Pick<MachineReport, 'routerCheck' | 'routing' | 'failover' | 'overlay'>;

/** Lists a node's failed router checks, except for addresses that their provider is still moving. */
export function listFailedChecks({ routerCheck, failover, routing = [] }: RouterReport = {}): Pick<
  RouterCheckResult,
  'address' | 'router' | 'isHeld'
>[] {
  const failed =
    routerCheck?.results.filter(({ isDelivered }) => !isDelivered) ??
    // Agents before 0.4 report only the virtual IPs that they hold.
    failover?.undelivered?.map((one) => ({ ...one, isHeld: true })) ??
    [];
  const moving = routing.filter(({ confirmedAt }) => confirmedAt === null);
  return failed.filter(({ address }) => !moving.some((one) => isInNetwork(address, one.address, one.prefixLength)));
}
