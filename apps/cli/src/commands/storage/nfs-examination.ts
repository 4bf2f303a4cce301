import type { Schemas } from '#libs/api-client';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import type { Column } from '../../output/table.js';
import type { Session } from '../../session.js';

type Finding = Schemas['FilerFindingView'];
interface Row {
  readonly node: string;
  readonly finding: Finding;
}

const COLUMNS: readonly Column<Row>[] = [
  { heading: 'NODE', cell: ({ node }) => node },
  { heading: 'VERDICT', cell: ({ finding }) => finding.verdict },
  { heading: 'CHECK', cell: ({ finding }) => finding.asked },
  { heading: 'RESULT', cell: ({ finding }) => finding.explanation },
  { heading: 'WHAT TO DO', cell: ({ finding }) => finding.mend ?? '' },
];

/** Prints the findings about an external NFS server. A finding that several nodes share is printed only once. */
export function printExamination({ printer }: Session, examination: Schemas['FilerExaminationView']): void {
  const said = new Set<string>();
  const rows = examination.nodes.flatMap(({ name, findings, reason }): Row[] => {
    const unasked = {
      code: '',
      asked: 'Could the node run the checks?',
      verdict: 'unknown',
      explanation: reason,
      mend: null,
    } as const;
    return (findings.length === 0 ? [unasked] : findings)
      .filter(({ code, verdict, explanation }) => {
        const line = `${code} ${verdict} ${code === 'response-time' ? '' : explanation}`;
        return !said.has(line) && said.add(line);
      })
      .map((finding) => ({ node: name, finding }));
  });
  printer.table(examination, rows, COLUMNS);
  const { verdict, reason } = examination;
  if (verdict === 'ok' || verdict === 'warning') printer.note('Every node can mount the export.');
  else throw new OperationFailed(reason, undefined, EXIT.refused);
}
