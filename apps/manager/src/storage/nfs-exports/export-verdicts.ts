import type { NfsExportFindings, FilerVerdict } from '#libs/contracts';
import type { FilerExaminationView, FilerNodeView } from './nfs-export-check.dto.js';

/**
 * The check that must have a result. Without a result for this check, the export is not approved, whatever the other
 * checks found.
 */
const DECISIVE = 'may-mount';

type Node = Pick<FilerNodeView, 'nodeId' | 'name'>;

export const notAsked = (node: Node, reason: string): FilerNodeView => ({
  ...node,
  verdict: 'unknown',
  reason,
  server: null,
  findings: [],
});

/** Builds a node's result from its findings, and picks the finding that decides the verdict. */
export function toNodeResult(node: Node, { server, findings }: NfsExportFindings): FilerNodeView {
  const decisive =
    findings.find(({ verdict }) => verdict === 'error') ??
    findings.find(({ code, verdict }) => code === DECISIVE && verdict === 'unknown') ??
    findings.find(({ verdict }) => verdict === 'warning');
  const mayMount = findings.some(({ code, verdict }) => code === DECISIVE && verdict === 'ok');
  const verdict: FilerVerdict = decisive?.verdict ?? (mayMount ? 'ok' : 'unknown');
  const { asked, explanation } = decisive ?? {
    asked: '',
    explanation: mayMount ? 'The export can be mounted' : 'The node returned no result',
  };
  return { ...node, verdict, reason: `${asked} ${explanation}.`.trim(), server, findings: [...findings] };
}

/** Combines the results of all nodes. A store can hold sites only if every node can use it. */
export function summaryOf(nodes: readonly FilerNodeView[]): FilerExaminationView {
  const worst =
    nodes.find(({ verdict }) => verdict === 'error') ??
    nodes.find(({ verdict }) => verdict === 'unknown') ??
    nodes.find(({ verdict }) => verdict === 'warning');
  if (worst === undefined) return { verdict: 'ok', reason: `Every node can mount it.`, nodes: [...nodes] };
  return { verdict: worst.verdict, reason: `${worst.name}: ${worst.reason}`, nodes: [...nodes] };
}
