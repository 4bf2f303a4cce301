import { Label, Title } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useMemo, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { nodesQuery } from '../api/machines.js';
import { paceFor } from '../api/pace.js';
import { texts } from '../texts/index.js';
import { Folded } from '../ui/folded.js';
import { Loaded } from '../ui/page.js';
import { StateLabel } from '../ui/state-label.js';
import { Ago } from '../ui/time.js';
import { TopologyDrawing } from '../ui/topology/drawing.js';
import { pathOf } from '../ui/topology/path.js';
import { type Service } from './queries.js';

const t = texts.why;

/**
 * The maximum number of servers rendered per list. Unhealthy servers are listed first, because they have more to
 * explain.
 */
const MAX_SERVERS = 100;

type WhyServer = Schemas['WhyServerView'];

function Chain({ causes }: Pick<WhyServer, 'causes'>): ReactElement {
  return (
    <ol className="chain">
      {causes.map(({ stage, text, since }) => (
        <li key={stage}>
          <Label isCompact variant="outline">
            {t.stages[stage]}
          </Label>{' '}
          {text} <Ago at={since} />
        </li>
      ))}
    </ol>
  );
}

function Causes({ server: { name, state, fresh, reason, causes } }: { server: WhyServer }): ReactElement {
  return (
    <section aria-label={name}>
      <Title headingLevel="h3" size="md">
        {name} <StateLabel state={state} fresh={fresh} /> <span className="soft">{reason}</span>
      </Title>
      <Chain causes={causes} />
    </section>
  );
}

/**
 * Explains a service's state. A diagram marks the failures on the packet path, and below it each server has its chain
 * of causes, from the health probes to the entry in the kernel.
 */
export function Why({ service }: { service: Service }): ReactElement {
  const { id } = service;
  const nodes = useQuery(nodesQuery).data?.items;
  const why = useQuery({
    queryKey: ['virtual-services', id, 'why'],
    queryFn: () => answerOf(api.GET('/api/v1/virtual-services/{id}/why', { params: { path: { id } } })),
    refetchInterval: paceFor(service.realServers.length),
  });
  const graph = useMemo(() => pathOf(service, nodes ?? []), [service, nodes]);
  return (
    <Loaded query={why}>
      {({ chain, directors, realServers }) => {
        const isHealthy = ({ state, fresh }: WhyServer): boolean => fresh && state === 'up';
        const unhealthy = realServers.filter((server) => !isHealthy(server));
        const healthy = realServers.filter(isHealthy);
        const drawn = Math.min(unhealthy.length, MAX_SERVERS) + Math.min(healthy.length, MAX_SERVERS);
        return (
          <div className="stack">
            <TopologyDrawing graph={graph} title={texts.topology.way} />
            {unhealthy.slice(0, MAX_SERVERS).map((server) => (
              <Folded key={server.id} title={server.name} summary={texts.states[server.state]}>
                <p>{server.reason}</p>
                <Chain causes={server.causes} />
              </Folded>
            ))}
            {healthy.length > 0 && (
              <Folded title={t.well} summary={texts.dashboard.of(healthy.length, realServers.length)}>
                {healthy.slice(0, MAX_SERVERS).map((server) => (
                  <Causes key={server.id} server={server} />
                ))}
              </Folded>
            )}
            {realServers.length > drawn && <p className="soft">{t.more(realServers.length - drawn)}</p>}
            <Folded title={t.service} summary={t.stepByStep}>
              <ol className="chain">
                {chain.map((line) => (
                  <li key={line}>{line}</li>
                ))}
              </ol>
              <section aria-label={t.directors}>
                <Title headingLevel="h3" size="md">
                  {t.directors}
                </Title>
                <ul className="lines">
                  {directors.map(({ directorId, name, state, fresh, reason, isCarrier, at }) => (
                    <li key={directorId}>
                      <StateLabel state={state} fresh={fresh} />
                      <span className="grow">
                        <strong>{name}</strong> {isCarrier && <Label isCompact>{t.carrier}</Label>} {reason}
                      </span>
                      <Ago at={at} />
                    </li>
                  ))}
                </ul>
              </section>
            </Folded>
          </div>
        );
      }}
    </Loaded>
  );
}

/** Compares the desired configuration, the kernel's IPVS table and the observed traffic side by side. */
export function Comparison({ id, servers }: { id: string; servers: number }): ReactElement {
  const c = texts.comparison;
  const comparison = useQuery({
    queryKey: ['virtual-services', id, 'comparison'],
    queryFn: () => answerOf(api.GET('/api/v1/virtual-services/{id}/comparison', { params: { path: { id } } })),
    refetchInterval: paceFor(servers),
  });
  return (
    <Loaded query={comparison}>
      {({ hasDrift, realServers }) => (
        <div className="stack">
          <p>
            <Label status={hasDrift === true ? 'warning' : hasDrift === false ? 'success' : 'info'} variant="outline">
              {hasDrift === true ? c.drift : hasDrift === false ? c.same : c.unknown}
            </Label>
          </p>
          <Table aria-label={c.title} variant="compact">
            <Thead>
              <Tr>
                <Th>{texts.servers.server}</Th>
                <Th>{c.desired}</Th>
                <Th>{c.kernel}</Th>
                <Th>{c.traffic}</Th>
                <Th>{c.differs}</Th>
              </Tr>
            </Thead>
            <Tbody>
              {realServers
                .slice(0, MAX_SERVERS)
                .map(({ id: serverId, name, desired, kernel, traffic, differences }) => (
                  <Tr key={serverId}>
                    <Td dataLabel={texts.servers.server}>
                      <strong>{name}</strong>
                    </Td>
                    <Td dataLabel={c.desired}>{desired === null ? c.absent : c.entry(desired)}</Td>
                    <Td dataLabel={c.kernel}>{kernel === null ? c.absent : c.entry(kernel)}</Td>
                    <Td dataLabel={c.traffic}>{traffic === null ? c.silent : c.packets(traffic)}</Td>
                    <Td dataLabel={c.differs}>
                      {differences.map(({ field, explanation, isDrift }) => (
                        <div key={field}>
                          {field}:{' '}
                          {isDrift ? (
                            <Label isCompact status="warning">
                              {c.isDrift}
                            </Label>
                          ) : (
                            explanation
                          )}
                        </div>
                      ))}
                    </Td>
                  </Tr>
                ))}
            </Tbody>
          </Table>
          {realServers.length > MAX_SERVERS && <p className="soft">{t.more(realServers.length - MAX_SERVERS)}</p>}
        </div>
      )}
    </Loaded>
  );
}
