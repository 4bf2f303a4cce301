import { Card, CardBody, CardTitle, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { short } from '../../../ui/chart/series.js';
import { Loaded, Nothing } from '../../../ui/page.js';
import { ColumnTable } from '../../../ui/table/column-table.js';

const t = texts.metrics;
const TOPS = ['virtual-service', 'real-server', 'director'] as const;
const METRICS = ['connectionsPerSecond', 'activeConnections', 'bytesInPerSecond', 'bytesOutPerSecond'] as const;

interface ChoiceProps<T extends string> {
  readonly label: string;
  readonly value: T;
  readonly names: Readonly<Record<T, string>>;
  readonly all: readonly T[];
  readonly onChange: (value: T) => void;
}

function Choice<T extends string>({ label, value, names, all, onChange }: ChoiceProps<T>): ReactElement {
  return (
    <FormSelect
      className="choice"
      aria-label={label}
      value={value}
      onChange={(_event, next) => onChange(all.find((one) => one === next) ?? value)}
    >
      {all.map((one) => (
        <FormSelectOption key={one} value={one} label={names[one]} />
      ))}
    </FormSelect>
  );
}

/** Lists the services, real servers or directors with the most traffic right now. */
export function TopTable(): ReactElement {
  const [of, setOf] = useState<(typeof TOPS)[number]>('virtual-service');
  const [by, setBy] = useState<(typeof METRICS)[number]>('connectionsPerSecond');
  const top = useQuery({
    queryKey: ['statistics', 'top', of, by],
    queryFn: () => answerOf(api.GET('/api/v1/statistics/top', { params: { query: { of, by, limit: 10 } } })),
    refetchInterval: 5_000,
  });
  return (
    <Card>
      <CardTitle component="h2">{t.top}</CardTitle>
      <CardBody>
        <div className="toolbar">
          <Choice label={t.of} value={of} names={t.tops} all={TOPS} onChange={setOf} />
          <Choice label={t.by} value={by} names={t.metrics} all={METRICS} onChange={setBy} />
        </div>
        <Loaded query={top}>
          {({ items }) =>
            items.length === 0 ? (
              <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
            ) : (
              <ColumnTable
                label={t.top}
                columns={[
                  { heading: texts.common.name, isProse: true, value: ({ name }) => name },
                  {
                    heading: t.metrics[by],
                    value: ({ traffic }) => traffic[by],
                    cell: ({ traffic }) => short(traffic[by]),
                  },
                ]}
                rows={items}
                keyOf={({ id }) => id}
              />
            )
          }
        </Loaded>
      </CardBody>
    </Card>
  );
}
