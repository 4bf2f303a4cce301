import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import type { ReactElement, ReactNode } from 'react';

export interface Column<Row> {
  readonly heading: string;
  /** It has sentences, which must not squeeze the names beside it. */
  readonly isProse?: boolean;
  readonly cell: (row: Row) => ReactNode;
}

interface ColumnTableProps<Row> {
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string;
}

/** A table that is only read. */
export function ColumnTable<Row>({ label, columns, rows, keyOf }: ColumnTableProps<Row>): ReactElement {
  return (
    <Table aria-label={label} variant="compact">
      <Thead>
        <Tr>
          {columns.map(({ heading, isProse }) => (
            <Th key={heading} {...(isProse === true ? { width: 40 } : {})}>
              {heading}
            </Th>
          ))}
        </Tr>
      </Thead>
      <Tbody>
        {rows.map((row) => (
          <Tr key={keyOf(row)}>
            {columns.map(({ heading, cell }) => (
              <Td key={heading} dataLabel={heading}>
                <div>{cell(row)}</div>
              </Td>
            ))}
          </Tr>
        ))}
      </Tbody>
    </Table>
  );
}
