import type { WriterRole } from '#libs/contracts';
import type { ConsequenceView } from '../../../nodes/outages/consequence.dto.js';
import { describeLosses } from '../../../nodes/outages/forecast-texts.js';
import type { ClusterFacts, NodeFacts } from './facts.js';
import type { RunKind, RunTerms, Step } from './run.js';

export const rolesHeldBy = (
  nodeId: string,
  { section, holders }: Pick<ClusterFacts, 'section' | 'holders'>,
): WriterRole[] => section.roles.filter(({ id }) => holders.get(id) === nodeId);

/** A node that stays switched on keeps its virtual IPs and stores. Only what maintenance takes away can be lost. */
export const isLostIn = (kind: RunKind, loss: ConsequenceView): boolean =>
  kind === 'reboot' || loss.kind === 'writer-role' || loss.kind === 'virtual-service';

export const lossKey = ({ kind, name }: ConsequenceView): string => `${kind} ${name}`;

/**
 * Traffic keeps flowing while an agent restarts, so an upgrade needs maintenance only for the programs that stop: the
 * active manager of a pair, and an SMS gateway that others can stand in for.
 */
export function needsMaintenance(kind: RunKind, node: NodeFacts, held: readonly WriterRole[]): boolean {
  if (kind === 'reboot' || node.maintenance !== null) return true;
  if (held.some((role) => role.kind === 'manager')) return true;
  return node.isGateway && !node.losses.some((loss) => isLostIn(kind, loss));
}

/** Lists what the cluster would lose if the node took its turn now. */
export function findOutages(kind: RunKind, node: NodeFacts, isDrained: boolean): Step['outages'] {
  const losses = isDrained ? node.losses.filter((loss) => isLostIn(kind, loss)) : [];
  return [
    // The later sentences of a hazard describe other nodes, and change while the hazard stays the same.
    ...node.hazards.map((text) => ({ key: text.split('. ')[0] ?? text, text })),
    ...losses.map((loss) => ({ key: lossKey(loss), text: describeLosses([loss]) ?? loss.reason })),
  ];
}

export const isManual = (kind: RunKind, { manual }: RunTerms, { report }: NodeFacts): boolean =>
  manual || report?.abilities.includes(kind) !== true;

/** Explains why an agent cannot reboot or upgrade its node. Returns null if it can. */
export function explainInability(kind: RunKind, { report }: NodeFacts): string | null {
  if (report === null || report.abilities.includes(kind)) return null;
  return report.abilities.length === 0
    ? `Its agent does not run as a systemd service, so it cannot ${kind} the node.`
    : 'Its agent was not installed from the Debian package, so it cannot upgrade the node.';
}
