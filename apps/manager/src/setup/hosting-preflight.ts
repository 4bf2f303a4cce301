import { existsSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { fault, type Finding, good, warning } from '#libs/installation';
import { IMAGES } from '#libs/storage';
import type { Site } from '../installation/site.js';
import { STORE_SIZE_MIN } from '../storage/stores/store.dto.js';
import type { HostingPlan } from './hosting-plan.js';
import { examineForHosting } from './own-agent.js';
import { findOtherHost } from './preflight.js';

const MIB = 1024 ** 2;
/** For the packages, their downloads, and the first files of the database servers. */
const BESIDE_STORE_BYTES = 1024 * MIB;

/** The checks that must pass before `--hosting` changes anything. */
export async function checkHosting(site: Site, plan: HostingPlan, isNewCluster: boolean): Promise<Finding[]> {
  return [
    // In an existing cluster, another director may hold the address. The manager then checks it.
    ...(isNewCluster ? [await checkAddress(site, plan)] : []),
    ...(existsSync(`${IMAGES}/main.img`) ? [] : [await checkStoreSpace(site, plan)]),
    ...(await examineForHosting(site)),
  ];
}

async function checkAddress(site: Site, { address, isOwn, device }: HostingPlan): Promise<Finding> {
  if (isOwn) return good('Address', `${address}, of this host`);
  if (device === null)
    return warning('Address', {
      found: `${address} is in no network of this host`,
      effect: 'Visitors reach the sites only if your provider routes that address to this host.',
      mend: `If the provider translates the address instead (1:1 NAT), use: --hosting --public-address ${address}`,
    });
  const mac = await findOtherHost(site, address, device);
  if (mac === null) return good('Address', `${address}, as a virtual IP`);
  return fault('Address', {
    found: `another host (${mac}) uses ${address}`,
    effect: 'Both hosts would lose traffic.',
    mend: "Choose a free address, or give --hosting no address to use this host's own.",
  });
}

async function checkStoreSpace({ stateDir }: Site, { storeBytes }: HostingPlan): Promise<Finding> {
  const { bavail, bsize } = await statfs(stateDir);
  const sizeBytes = storeBytes ?? (bavail * bsize) / 3;
  const spareBytes = Math.max(0, bavail * bsize - BESIDE_STORE_BYTES);
  const found = `${Math.floor(sizeBytes / MIB)} MiB wanted, ${Math.floor(spareBytes / MIB)} MiB available`;
  if (sizeBytes >= STORE_SIZE_MIN && sizeBytes <= spareBytes) return good('Store', found);
  return fault('Store', {
    found,
    effect: 'The store for the files of sites cannot be created.',
    mend: `Give --store-size a size between ${STORE_SIZE_MIN / MIB}M and what is available, or free some space.`,
  });
}
