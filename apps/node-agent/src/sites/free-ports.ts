import type { PortHolder, SitePort } from '#libs/host';
import type { WebPlaces } from '#libs/sites';
import type { SiteRecords } from './site-records.js';

/**
 * Makes sure that the ports of our nginx are free. Stops the nginx service of Debian's package if it was never
 * configured. Throws an error that names any other program on these ports.
 */
export async function freePorts(
  places: WebPlaces,
  port: SitePort,
  records: SiteRecords,
  steps: string[],
): Promise<void> {
  const ports = listPorts(places);
  if ((await port.holders(ports)).some(({ isFreshNginx }) => isFreshNginx)) {
    await records.change({ hasEndedNginx: true });
    await port.setPackagedNginx(false);
    steps.push('stop the packaged nginx service');
  }
  const [holder] = await port.holders(ports);
  if (holder !== undefined) throw new Error(describePortConflict(holder, 'no site is served here'));
}

export const listPorts = ({ http, https }: Pick<WebPlaces, 'http' | 'https'>): number[] => [
  ...new Set([...http, ...https].map((one) => Number(one.split(':').at(-1)))),
];

export function describePortConflict({ port, pid, program, unit }: PortHolder, effect: string): string {
  const byHand = `stop process ${pid} and make sure that it is not started again`;
  const fix = unit === null ? byHand : `systemctl disable --now ${unit}`;
  return `port ${port} is in use by ${program}, so ${effect}. To free it: ${fix}`;
}
