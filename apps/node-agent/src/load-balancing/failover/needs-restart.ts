import { canonicalAddress } from '#libs/domain';
import { isVirtualMacDevice } from '#libs/net';
import type { OwnAddress } from '../../machine/machine-facts.js';

/** The VRRP instance and the device of each virtual IP in a configuration. */
type Places = ReadonlyMap<string, { readonly instance: string; readonly device: string }>;
type IsHeld = (address: string, device: string) => boolean;

function readPlaces(text: string): Places {
  const entries = text.split(/^vrrp_instance /m).flatMap((block) => {
    const [instance = ''] = block.split(' ', 1);
    const lines = [...block.matchAll(/(\S+)\/\d+ dev (\S+)/g)];
    return lines.map(([, address = '', device = '']) => [address, { instance, device }] as const);
  });
  return new Map(entries);
}

/** Whether a reload is not enough for a new configuration. */
export function needsRestart(formerText: string, text: string, held: readonly OwnAddress[]): boolean {
  const [before, after] = [readPlaces(formerText), readPlaces(text)];
  const heldPlaces = new Set(held.map(({ address, device }) => `${canonicalAddress(address)} ${device}`));
  const isHeld: IsHeld = (address, device) => heldPlaces.has(`${canonicalAddress(address)} ${device}`);
  return (
    movesToOtherDevice(before, after, isHeld) ||
    movesToEarlierInstance(before, after) ||
    staysOnBackup(before, after, isHeld)
  );
}

/** On a reload, keepalived 2.2.7 leaves a held virtual IP on its former device, and believes that it is on the new one. */
function movesToOtherDevice(before: Places, after: Places, isHeld: IsHeld): boolean {
  return [...after].some(([address, { device }]) => {
    const former = before.get(address)?.device ?? device;
    if (former === device) return false;
    // All directors get a virtual MAC at the same time, so a backup may take over just before its reload.
    if (isVirtualMacDevice(former) || isVirtualMacDevice(device)) return true;
    return isHeld(address, former);
  });
}

/**
 * On a reload, keepalived 2.2.7 updates the instances that remain one by one. A virtual IP that an earlier instance has
 * just added is then deleted by its former instance, and is never added again.
 */
function movesToEarlierInstance(before: Places, after: Places): boolean {
  const listInstances = (places: Places): string[] => [...new Set([...places.values()].map((one) => one.instance))];
  const wanted = listInstances(after);
  const remaining = listInstances(before).filter((instance) => wanted.includes(instance));
  return [...after].some(([address, { instance }]) => {
    const former = before.get(address)?.instance ?? instance;
    return remaining.includes(instance) && remaining.indexOf(instance) < remaining.indexOf(former);
  });
}

/**
 * A director can already have an address that becomes shared, such as an adopted one. A backup removes that address only
 * when keepalived starts, so two directors would have it after a reload.
 */
function staysOnBackup(before: Places, after: Places, isHeld: IsHeld): boolean {
  const active = new Set(
    [...before].flatMap(([address, { instance, device }]) => (isHeld(address, device) ? instance : [])),
  );
  return [...after].some(
    ([address, { instance, device }]) => !before.has(address) && isHeld(address, device) && !active.has(instance),
  );
}
