import { Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { servicesQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { shownNodeState } from '../../../ui/shown-state.js';
import { space } from '../../../ui/space.js';
import { StateLabel } from '../../../ui/state-label.js';
import { Ago, ExactTime } from '../../../ui/time.js';
import { Fact } from '../../../ui/fact.js';
import { Usage } from '../../../ui/usage.js';
import { describeHoldings } from '../holdings.js';

type Node = Schemas['NodeView'];
const t = texts.node;

function FreeSpace({ term, free, all }: { term: string; free: number; all: number }): ReactElement {
  return (
    <Fact term={term}>
      <Usage label={term} text={t.free(space(free), space(all))} usedBytes={all - free} totalBytes={all} />
    </Fact>
  );
}

/** Lists the services for which the node is the director or a real server. */
function Serves({ nodeId }: { nodeId: string }): ReactElement {
  const own = useQuery(servicesQuery).data?.items.filter(
    ({ status, realServers }) => status.directorId === nodeId || realServers.some(({ spec }) => spec.nodeId === nodeId),
  );
  return (
    <Fact term={t.serves}>
      <div className="links">
        {own?.length === 0 && t.servesNone}
        {own?.map(({ id, name }) => (
          <Link key={id} to="/services/$id" params={{ id }}>
            {name}
          </Link>
        ))}
      </div>
    </Fact>
  );
}

function Facts({ node: { spec, tags, status } }: { node: Node }): ReactElement {
  const { resources } = status;
  return (
    <DescriptionList isCompact isHorizontal>
      <Fact term={texts.nodes.roles}>{spec.roles.map((role) => t.roleNames[role]).join(', ')}</Fact>
      <Fact term={texts.nodes.addresses}>
        {spec.addresses.map(({ address, prefixLength }) => `${address}/${prefixLength}`).join(', ')}
      </Fact>
      {resources !== null && (
        <>
          <Fact term={t.processors}>
            {resources.processors}
            {resources.loadPerProcessor !== null && t.load(resources.loadPerProcessor)}
          </Fact>
          <FreeSpace term={t.memory} free={resources.memoryFreeBytes} all={resources.memoryBytes} />
          <FreeSpace term={t.disk} free={resources.diskFreeBytes} all={resources.diskBytes} />
          {resources.ports.length > 0 && (
            <Fact term={t.ports}>
              {resources.ports.map(({ name, mac, hasLink, bond }) => (
                <div key={name}>
                  {name} <span className="soft">{mac}</span> {!hasLink && <strong>{t.noLink}</strong>}
                  {bond !== null && <div className="soft">{t.bond(bond.mode, bond.members.join(', '))}</div>}
                </div>
              ))}
            </Fact>
          )}
          {resources.links.length > 0 && (
            <Fact term={t.traffic}>
              {resources.links
                .map(({ device, receivedPerSecond, sentPerSecond }) =>
                  t.link(device, space(receivedPerSecond), space(sentPerSecond)),
                )
                .join(', ')}
            </Fact>
          )}
        </>
      )}
      {status.startedAt !== null && (
        <Fact term={t.started}>
          <Ago at={status.startedAt} />
        </Fact>
      )}
      {tags.length > 0 && <Fact term={texts.nodes.tags}>{tags.join(', ')}</Fact>}
      <Fact term={t.hostname}>{status.hostname}</Fact>
      <Fact term={texts.nodes.kernel}>{status.kernelRelease ?? texts.states.unknown}</Fact>
      <Fact term={texts.nodes.agent}>{status.agentVersion ?? texts.states.unknown}</Fact>
      {status.schedulers.length > 0 && <Fact term={t.schedulers}>{status.schedulers.join(', ')}</Fact>}
      {status.php.map(({ version, extensions, suggestedPackages }) => (
        <Fact key={version} term={texts.nodePhp.extensions(version)}>
          {extensions.join(', ')}
          {suggestedPackages.length > 0 && (
            <p>
              {texts.nodePhp.suggested} <code>{`apt install ${suggestedPackages.join(' ')}`}</code>
            </p>
          )}
        </Fact>
      ))}
      {status.joinedAt !== null && (
        <Fact term={t.joined}>
          <ExactTime at={status.joinedAt} />
        </Fact>
      )}
      {status.certificateExpiresAt !== null && (
        <Fact term={t.certificate}>
          <ExactTime at={status.certificateExpiresAt} />
        </Fact>
      )}
    </DescriptionList>
  );
}

function Condition({ node: { id, spec, status } }: { node: Node }): ReactElement {
  return (
    <DescriptionList isCompact isHorizontal>
      <Fact term={t.desired}>{spec.maintenance ? t.inMaintenance : t.inService}</Fact>
      <Fact term={t.observed}>
        <StateLabel state={shownNodeState({ spec, status })} isResting={spec.maintenance} /> {status.reason}
      </Fact>
      {status.since !== null && (
        <Fact term={texts.nodes.seen}>
          <Ago at={status.at} />
        </Fact>
      )}
      <Fact term={texts.nodes.holds}>{describeHoldings(status.holds)}</Fact>
      <Serves nodeId={id} />
      <Fact term={texts.nodes.connections}>{t.connections(status.connections)}</Fact>
      <Fact term={t.configuration}>{t.revision(status.observedRevision, status.desiredRevision)}</Fact>
      {status.failures.length > 0 && (
        <Fact term={t.failures}>
          <ul>
            {status.failures.map(({ subject, message }) => (
              <li key={subject}>
                <strong>{subject}</strong> {message}
              </li>
            ))}
          </ul>
        </Fact>
      )}
      {status.foreignServices.length > 0 && <Fact term={t.foreign}>{status.foreignServices.join(', ')}</Fact>}
    </DescriptionList>
  );
}

/** Shows a node's desired and observed state, next to its hardware and software details. */
export function NodeOverview({ node }: { node: Node }): ReactElement {
  return (
    <div className="columns">
      <Card isCompact>
        <CardTitle component="h2">{texts.common.state}</CardTitle>
        <CardBody>
          <Condition node={node} />
        </CardBody>
      </Card>
      <Card isCompact>
        <CardTitle component="h2">{t.overview}</CardTitle>
        <CardBody>
          <Facts node={node} />
        </CardBody>
      </Card>
    </div>
  );
}
