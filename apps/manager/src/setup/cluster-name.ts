import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import type { Owner } from '#libs/installation';
import { ManagerAddresses } from '../fleet/cluster/manager-addresses.js';
import { quorumIpCandidates } from '../fleet/cluster/quorum-ip.js';
import type { Site } from '../installation/site.js';
import type { SetupWishes } from './answers.js';
import { applyClusterSpec, presentCluster } from './cluster-spec.js';
import { type ClusterWish, decideCluster, type Terminal } from './questions.js';
import type { PrintLine } from './print-line.js';
import type { HostingPlan } from './hosting-plan.js';

interface Ground {
  readonly draft: ManagerConfig;
  /** True if there is no database yet from which to read the cluster's settings. */
  readonly isNew: boolean;
  readonly hosting: HostingPlan | null;
  readonly owner: Owner;
}

export async function decide(
  { draft, isNew, owner, hosting }: Ground,
  wishes: SetupWishes,
  terminal: Terminal | null,
): Promise<ClusterWish> {
  const present = isNew ? null : await presentCluster(draft, owner);
  const known = Object.fromEntries(Object.entries(present ?? {}).filter(([, value]) => value !== null));
  const candidates = quorumIpCandidates(new ManagerAddresses(draft).list(), new Set());
  // A server that hosts at its own address needs no questions: that address also serves as the quorum IP.
  const isSingle =
    hosting?.isOwn === true &&
    wishes.topology !== 'two-nic' &&
    candidates.some(({ address }) => address === hosting.address);
  const defaults = isSingle ? { quorumIp: hosting.address, ...known } : known;
  try {
    return await decideCluster(wishes, defaults, candidates, wishes.yes || isSingle ? null : terminal);
  } finally {
    terminal?.close();
  }
}

interface Naming {
  readonly config: ManagerConfig;
  readonly owner: Owner;
  readonly wish: ClusterWish;
}

export async function nameCluster(site: Site, { config, owner, wish }: Naming, print: PrintLine): Promise<void> {
  const present = await presentCluster(config, owner);
  const words = `${wish.name}, ${wish.topology}, quorum IP ${wish.quorumIp}`;
  const isSame = (['name', 'topology', 'quorumIp'] as const).every((key) => present?.[key] === wish[key]);
  if (!isSame) await applyClusterSpec(config, owner, wish, site.now());
  print(`Set up        ${words}${isSame ? ', as before' : ''}`);
  if (new ManagerAddresses(config).list().some(({ address }) => address === wish.quorumIp)) return;
  print('\nThis host does not have the quorum IP. Assign that address to it, or choose another one with --quorum-ip.');
}

export function panelUrl(config: ManagerConfig, quorumIp: string): string {
  const host = quorumIp.includes(':') ? `[${quorumIp}]` : quorumIp;
  const port = config.apiPort === 443 ? '' : `:${config.apiPort}`;
  return `https://${host}${port}`;
}

export function showPanel(config: ManagerConfig, { quorumIp }: ClusterWish, print: PrintLine): void {
  print(config.apiPort === 0 ? '\nPanel         behind your proxy' : `\nPanel         ${panelUrl(config, quorumIp)}`);
  print(`Certificate   issued by the cluster's own CA (${join(config.stateDir, 'pki', 'ca.pem')}); browsers warn once`);
}
