import { type CheckResult, OVERLAY_PORT } from '#libs/contracts';
import { FORWARDING_METHODS, type MachineRole } from '#libs/domain';
import {
  holdsForEachDirector,
  isMethodPossible,
  isRoutedKind,
  type NetworkKind,
  type NetworkPath,
} from '../../fleet/machines/network-paths.js';

export interface NetworkFindings {
  readonly paths: readonly NetworkPath[];
  /** Why the network towards some directors was not tested. */
  readonly gaps: readonly string[];
}

const MEASURED_MAX = 500;
const REAL_SERVER_ROLES: readonly MachineRole[] = ['app-server', 'sms', 'standby', 'storage', 'dns'];
const USE_OVERLAY = 'Turn the overlay network on with "directorate overlay enable"';
const VERDICTS: Readonly<Record<NetworkKind, string>> = {
  'shared-segment': 'Shared segment',
  routed: 'Routed network',
  'drops-foreign-sources': 'Network that drops foreign source addresses',
  unknown: 'Unknown network',
};

export function describePath(path: NetworkPath): string {
  const lost = [
    path.passesFrames ? [] : 'frames for foreign addresses',
    path.passesForeignSources ? [] : 'replies with a foreign source',
    path.passesTunnels ? [] : 'IPIP',
    path.passesOverlay ? [] : `UDP to port ${OVERLAY_PORT}`,
  ].flat();
  const verdict = `${VERDICTS[path.kind]} between ${path.address} and ${path.directorAddress}.`;
  return lost.length === 0 ? verdict : `${verdict} Not delivered: ${lost.join(', ')}.`;
}

function adviseOnNetwork(paths: readonly NetworkPath[], roles: readonly MachineRole[], hasOverlay: boolean): string {
  if (hasOverlay)
    return holdsForEachDirector(paths, ({ passesOverlay }) => passesOverlay)
      ? ''
      : `Allow UDP port ${OVERLAY_PORT} between all nodes in the provider's firewall. The overlay network needs it.`;
  return !roles.includes('director') || holdsForEachDirector(paths, ({ kind }) => !isRoutedKind(kind))
    ? ''
    : `Gratuitous ARP cannot move a virtual IP between these directors. ${USE_OVERLAY}, and add an address provider.`;
}

function adviseOnMethods(paths: readonly NetworkPath[]): string {
  const possible = FORWARDING_METHODS.filter((method) => isMethodPossible(paths, method));
  if (possible.length > 0) return `${USE_OVERLAY}, or use ${possible.join(' or ')} for this node.`;
  return `${USE_OVERLAY}, or have the provider's firewall and source check pass the packets that were not delivered.`;
}

/** Adds the verdict about the network to a node's own checks, and corrects what these conclude from routes and ARP. */
export function judgeByPackets(
  checks: readonly CheckResult[],
  { paths, gaps }: NetworkFindings,
  roles: readonly MachineRole[],
  hasOverlay: boolean,
): CheckResult[] {
  const fix = adviseOnNetwork(paths, roles, hasOverlay);
  const verdicts = paths.length === 0 ? [`${VERDICTS.unknown}.`] : paths.map(describePath);
  const measured = [...verdicts, ...gaps].join(' ').slice(0, MEASURED_MAX);
  const corrected = checks.map((check): CheckResult => {
    const method = FORWARDING_METHODS.find((one) => check.check === `method-${one}`);
    if (method === undefined || check.result === 'fail' || !roles.some((role) => REAL_SERVER_ROLES.includes(role)))
      return check;
    if (hasOverlay)
      return { ...check, result: 'pass', measured: 'Balanced requests use the overlay network.', fix: '' };
    return isMethodPossible(paths, method)
      ? check
      : { ...check, result: 'warn', measured, fix: adviseOnMethods(paths) };
  });
  return [
    { check: 'network', title: 'Kind of network', result: fix === '' ? 'pass' : 'warn', measured, fix },
    ...corrected,
  ];
}
