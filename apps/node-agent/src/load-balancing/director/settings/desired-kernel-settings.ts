import { HOSTING_SETTINGS } from '#libs/domain';
import {
  expiresQuiescentTemplates,
  kernelSettingsFor,
  type DesiredKernelSetting,
  type HostingSetting,
} from '#libs/pool';
import type { DirectorDocument } from '../table/ipvs-table.part.js';
import { isAnsweringDirectly, isMasquerading } from '../table/masquerading.js';

const MASQUERADING: HostingSetting = {
  name: 'conntrack',
  value: '1',
  reason: 'Lets a stateful firewall recognise the replies of masqueraded servers.',
};

function settingsFor({ virtualServices, settings }: DirectorDocument): DesiredKernelSetting[] {
  return kernelSettingsFor(
    virtualServices,
    settings,
    virtualServices.some(isMasquerading) ? [...HOSTING_SETTINGS, MASQUERADING] : undefined,
  );
}

/** Returns the desired `net.ipv4.vs.*` values for a director's services, keyed by name without that prefix. */
export const desiredKernelSettings = (director: DirectorDocument): Readonly<Record<string, string>> =>
  Object.fromEntries(settingsFor(director).map(({ name, value }) => [name, value]));

/** Whether persistent clients leave a quiescent server under these settings. */
export const expiresTemplates = (director: DirectorDocument): boolean =>
  expiresQuiescentTemplates(settingsFor(director));

/**
 * Describes a conflict between services over connection tracking, which is on either for all services or for none
 * (ip_vs_conn.c ip_vs_conn_new). Masquerading behind a stateful firewall needs tracking. With direct routing and
 * tunnels, however, the director sees only the client's packets, and such a firewall treats them as invalid. Returns
 * null if the services do not conflict, or if an admin has set `conntrack`.
 */
export function trackingConflict({ virtualServices, settings }: DirectorDocument): string | null {
  const masqueraded = virtualServices.find(isMasquerading);
  const direct = virtualServices.find(isAnsweringDirectly);
  if (masqueraded === undefined || direct === undefined || settings.kernel['conntrack'] !== undefined) return null;
  const cause =
    masqueraded === direct
      ? `${direct.name} mixes masquerading with other forwarding methods`
      : `${masqueraded.name} is masqueraded and ${direct.name} is not`;
  return (
    `${cause}. Masquerading sets net.ipv4.vs.conntrack to 1, so a firewall rule such as "ct state invalid drop" on this director would break ` +
    `the connections of ${direct.name}. Use one forwarding method per director, or set conntrack to 0 on this director ` +
    'if its firewall does not apply such a rule to masqueraded replies.'
  );
}
