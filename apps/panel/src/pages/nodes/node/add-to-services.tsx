import { Checkbox, FormGroup } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useChanges, useTrackOperation } from '../../../changes/changes.js';
import { type Service, useServices } from '../../../load-balancing/queries.js';
import { canBeRealServer } from '../../../load-balancing/wizard/candidates.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';

type Node = Schemas['NodeView'];
const t = texts.node.addToServices;

/** The node is reached like the service's other servers, because that way is known to work. */
function describeServer({ realServers }: Service, nodeId: string): Schemas['CreateRealServer'] {
  const other = (realServers.find(({ spec }) => spec.nodeId !== null) ?? realServers[0])?.spec;
  if (other === undefined) return { spec: { nodeId } };
  const { forwardingMethod, port, tunnel } = other;
  return { spec: { nodeId, forwardingMethod, port, tunnel } };
}

interface ChoiceProps {
  readonly node: Node;
  readonly services: readonly Service[];
  readonly onClose: () => void;
}

function ServiceChoice({ node, services, onClose }: ChoiceProps): ReactElement {
  const { make, isCollecting } = useChanges();
  const trackOperation = useTrackOperation();
  const [chosenIds, setChosenIds] = useState<readonly string[]>([]);
  const items = services
    .filter(({ id }) => chosenIds.includes(id))
    .map((service) => ({
      resource: 'real-server' as const,
      action: 'create' as const,
      virtualServiceId: service.id,
      body: { ...describeServer(service, node.id) },
    }));
  const send = async (): Promise<void> => {
    if (isCollecting) {
      for (const item of items) await make(item);
      return;
    }
    const body = { title: t.title(node.name), items };
    trackOperation((await answerOf(api.POST('/api/v1/change-sets/apply', { body }))).operation);
  };
  return (
    <FormDialog
      title={t.title(node.name)}
      about={t.about}
      submit={isCollecting ? texts.changes.collect : texts.servers.add}
      isFit={items.length > 0}
      send={send}
      onClose={onClose}
    >
      <FormGroup role="group" isStack label={texts.nav.services} fieldId="add-to-services">
        {services.map(({ id, name, key }) => (
          <Checkbox
            key={id}
            id={`add-to-${id}`}
            label={name}
            description={key}
            isChecked={chosenIds.includes(id)}
            onChange={(_event, isChosen) =>
              setChosenIds(isChosen ? [...chosenIds, id] : chosenIds.filter((other) => other !== id))
            }
          />
        ))}
      </FormGroup>
    </FormDialog>
  );
}

/** Makes the node a real server of several services in one change. It is offered only if some service lacks the node. */
export function AddToServices({ node }: { node: Node }): ReactElement | null {
  const [isOpen, setOpen] = useState(false);
  const lacking = (useServices().data?.items ?? []).filter(({ realServers }) =>
    realServers.every(({ spec }) => spec.nodeId !== node.id),
  );
  const canServe = node.status.membership === 'member' && canBeRealServer(node);
  return (
    <>
      {canServe && lacking.length > 0 && (
        <div>
          <ActionButton scope="services:write" variant="secondary" onClick={() => setOpen(true)}>
            {t.open}
          </ActionButton>
        </div>
      )}
      {isOpen && <ServiceChoice node={node} services={lacking} onClose={() => setOpen(false)} />}
    </>
  );
}
