import { Title } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { nodeQuery } from '../../api/machines.js';
import { useUses } from '../../api/uses.js';
import { useServices } from '../../load-balancing/queries.js';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import { AddToServices } from './node/add-to-services.js';
import { Programs } from './node/programs.js';

type Node = Schemas['NodeView'];
const t = texts.join.next;

/** The page on which a node of each role is put to work. */
const PAGES = {
  manager: '/storage',
  director: '/services',
  'app-server': '/services',
  sms: '/sms/links',
  standby: '/redundancy/groups',
  storage: '/storage',
  witness: '/redundancy/takeover',
  dns: '/dns/name-servers',
  mail: '/mail/service',
} as const satisfies Record<Schemas['MachineRole'], string>;

function Steps({ node }: { node: Node }): ReactElement {
  const { id, name, spec, status } = node;
  const { hosting, isKnown } = useUses();
  const using = useServices()
    .data?.items.filter(({ realServers }) => realServers.some((server) => server.spec.nodeId === id))
    .map((service) => service.name);
  const isAppServer = spec.roles.includes('app-server');
  return (
    <section aria-label={t.title} className="stack">
      <Title headingLevel="h2" size="md">
        {t.title}
      </Title>
      {status.services.length > 0 && (
        <div>
          {status.services.some(({ state }) => state !== 'running') && <p>{t.stopped}</p>}
          <Programs node={node} />
        </div>
      )}
      {isAppServer && using !== undefined && (
        <p>
          {using.length === 0 ? t.unused(name) : t.used(name, using)} {isKnown && hosting && t.sites}
        </p>
      )}
      <AddToServices node={node} />
      <ul className="lines">
        {spec.roles.map((role) => (
          <li key={role}>
            <Link to={PAGES[role]}>{t.roles[role]}</Link>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Says what a node that has just joined still needs before it serves anybody. */
export function NextSteps({ nodeId }: { nodeId: string }): ReactElement {
  return <Loaded query={useQuery(nodeQuery(nodeId))}>{(node) => <Steps node={node} />}</Loaded>;
}
