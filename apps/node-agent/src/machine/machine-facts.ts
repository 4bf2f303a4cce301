import { readFile } from 'node:fs/promises';
import { hostname, release, uptime } from 'node:os';
import { isInNetwork } from '#libs/domain';
import { deviceIndexOf, type OwnAddress, ownAddresses } from '#libs/host';
import { OVERLAY_DEVICE } from '#libs/net';
import { oneLine } from '../shared/one-line.js';

export { ownAddresses, type OwnAddress } from '#libs/host';

/** Facts about this host, from the operating system. */
export interface MachineFacts {
  readonly hostname: string;
  readonly bootId: string;
  readonly kernelRelease: string;
  readonly osName: string;
}

export async function readMachineFacts(): Promise<MachineFacts> {
  const bootId = await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(() => 'unknown');
  const osRelease = await readFile('/etc/os-release', 'utf8').catch(() => '');
  const osName = /^PRETTY_NAME="?([^"\n]*)"?$/m.exec(osRelease)?.[1] ?? 'Linux';
  return {
    hostname: oneLine(hostname(), 255),
    bootId: oneLine(bootId, 64),
    kernelRelease: oneLine(release(), 100),
    osName: oneLine(osName, 200),
  };
}

/** Seconds since the host booted. */
export const uptimeSeconds = (): number => Math.floor(uptime());

/**
 * The network device on the cluster's segment: the configured one, or else the one with the first configured or
 * detected address.
 */
export function segmentDevice(configured: string | null, addresses: readonly string[]): string {
  return configured ?? findSegmentAddress(ownAddresses(), addresses)?.device ?? 'eth0';
}

/**
 * Returns a `segmentDevice` that follows renames and moves of the address, but keeps a device while its link is down.
 * Otherwise a pulled cable would move connection sync to another network.
 */
export function trackSegmentDevice(configured: string | null, addresses: readonly string[]): () => string {
  let last: { readonly device: string; readonly address: string } | undefined;
  return () => {
    if (configured !== null) return configured;
    const own = ownAddresses();
    const isMissing = !own.some(({ address }) => address === last?.address);
    if (last !== undefined && isMissing && deviceIndexOf(last.device) !== 0) return last.device;
    last = findSegmentAddress(own, addresses);
    return last?.device ?? 'eth0';
  };
}

function findSegmentAddress(own: readonly OwnAddress[], addresses: readonly string[]): OwnAddress | undefined {
  const named = own.find(({ address }) => addresses.includes(address));
  return (
    named ??
    own.find(({ device, address }) => !['lo', OVERLAY_DEVICE].includes(device) && !/^(169\.254\.|fe80:)/i.test(address))
  );
}

/** Returns a function that finds the device on the private network. It keeps a device while its link is down. */
export function trackPrivateDevice(privateIp: () => string | undefined): () => string | undefined {
  let last: string | undefined;
  return () => {
    const wanted = privateIp();
    if (wanted === undefined) return undefined;
    const near = ownAddresses().find(
      ({ device, address, prefixLength }) => device !== 'lo' && isInNetwork(wanted, address, prefixLength),
    );
    last = near?.device ?? (last !== undefined && deviceIndexOf(last) !== 0 ? last : undefined);
    return last;
  };
}
