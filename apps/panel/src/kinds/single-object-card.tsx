import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { NamedObject } from '#libs/api-client/browser';
import type { ListedKind } from '#libs/kinds';
import { kindQuery } from '../api/kinds.js';
import { FieldsForm } from './fields-form.js';
import { useKindActions } from './kind-actions.js';
import { texts } from '../texts/index.js';
import { Loaded } from '../ui/page.js';

interface SingleObjectCardProps<Row> {
  readonly kind: ListedKind;
  readonly title: string;
  /** What applies while there is no object. */
  readonly none: string;
  readonly describe: (row: Row) => ReactNode;
  /** What the card shows below the description. */
  readonly more?: (row: Row) => ReactNode;
}

/** Shows and changes the object of a kind of which a cluster has at most one. */
export function SingleObjectCard<Row extends NamedObject & { readonly spec: object }>({
  kind,
  title,
  none,
  describe,
  more,
}: SingleObjectCardProps<Row>): ReactElement {
  const rows = useQuery(kindQuery<Row>(kind));
  const actions = useKindActions<Row>({
    kind,
    words: texts.kinds.of(kind),
    rows: rows.data?.items ?? [],
    form: (present, onClose) => <FieldsForm kind={kind} present={present} onClose={onClose} />,
  });
  return (
    <Card isCompact component="section" aria-label={title} className="below">
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <Loaded query={rows}>
          {({ items }) =>
            items.length === 0 ? (
              <div className="try-now">
                <span className="soft grow">{none}</span>
                {actions.addButton('secondary')}
              </div>
            ) : (
              <>
                {items.map((row) => (
                  <div key={row.id} className="try-now">
                    <span className="grow">{describe(row)}</span>
                    {actions.rowButtons(row)}
                  </div>
                ))}
                {items[0] !== undefined && more?.(items[0])}
              </>
            )
          }
        </Loaded>
        {actions.dialog}
      </CardBody>
    </Card>
  );
}
