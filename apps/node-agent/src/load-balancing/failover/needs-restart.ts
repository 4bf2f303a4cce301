import { canonicalAddress } from '#libs/domain';
import { isVirtualMacDevice } from '#libs/net';
import type { OwnAddress } from '../../machine/machine-facts.js';

const readDevices = (text: string): Map<string, string> =>
  new Map([...text.matchAll(/(\S+)\/\d+ dev (\S+)/g)].map(([, address = '', device = '']) => [address, device]));

/**
 * Whether a reload is not enough for a new configuration. On a reload, keepalived 2.2.7 leaves a held virtual IP on its
 * former device, and believes that it is on the new one.
 */
export function needsRestart(formerText: string, text: string, held: readonly OwnAddress[]): boolean {
  const formerDevices = readDevices(formerText);
  return [...readDevices(text)].some(([address, device]) => {
    const former = formerDevices.get(address) ?? device;
    if (former === device) return false;
    // All directors get a virtual MAC at the same time, so a backup may take over just before its reload.
    if (isVirtualMacDevice(former) || isVirtualMacDevice(device)) return true;
    return held.some((one) => one.device === former && canonicalAddress(one.address) === canonicalAddress(address));
  });
}
