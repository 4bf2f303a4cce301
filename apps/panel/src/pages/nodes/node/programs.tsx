import { Label } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { redundancyGroupsQuery } from '../../../api/redundancy.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { findControllingIdentity } from './program-control.js';

type Node = Schemas['NodeView'];
type Program = Schemas['NodeServiceView'];
type Action = 'start' | 'stop' | 'restart';
const t = texts.node.programs;
const STATUSES = { running: 'success', failed: 'danger', stopped: 'warning' } as const;
/** A program that has failed is started again automatically until it is stopped. */
const ACTIONS: Record<Program['state'], readonly Action[]> = {
  running: ['restart', 'stop'],
  failed: ['start', 'stop'],
  stopped: ['start'],
};

function Controls({ node, program: { name, state } }: { node: Node; program: Program }): ReactElement {
  const { trackOperation } = useToasts();
  const [asked, setAsked] = useState<Exclude<Action, 'start'> | null>(null);
  const send = async (action: Action): Promise<void> => {
    const body = { nodeId: node.id, type: 'service.control', payload: { service: name, action } } as const;
    trackOperation((await answerOf(api.POST('/api/v1/commands', { body }))).operation);
  };
  const start = useMutation({ mutationFn: () => send('start') });
  return (
    <>
      {ACTIONS[state].map((action) => (
        <ActionButton
          key={action}
          scope="commands:write"
          variant="secondary"
          size="sm"
          aria-label={`${t.actions[action]} ${name}`}
          onClick={() => (action === 'start' ? start.mutate() : setAsked(action))}
        >
          {t.actions[action]}
        </ActionButton>
      ))}
      {start.error !== null && <ProblemCard error={start.error} />}
      {asked !== null && (
        <ConfirmDialog
          isDanger
          title={t.title(t.actions[asked], name, node.name)}
          about={t.effects[asked]}
          submit={t.actions[asked]}
          send={() => send(asked)}
          onClose={() => setAsked(null)}
        />
      )}
    </>
  );
}

/** Lists the programs of the node's service catalogue, with buttons that start and stop them. */
export function Programs({ node }: { node: Node }): ReactElement {
  const groups = useQuery(redundancyGroupsQuery);
  const { services, membership } = node.status;
  if (services.length === 0) return <p className="soft">{texts.node.ownEmpty}</p>;
  return (
    <Loaded query={groups}>
      {({ items }) => (
        <ul className="lines">
          {services.map((program) => {
            const { name, state, detail } = program;
            const identity = findControllingIdentity(items, node.id, name);
            return (
              <li key={name}>
                <Label isCompact variant="outline" status={STATUSES[state]}>
                  {state}
                </Label>
                <span className="grow">
                  <strong>{name}</strong> {detail}
                </span>
                {identity !== null && <Link to="/redundancy/groups">{t.controlled(identity)}</Link>}
                {identity === null && membership === 'member' && <Controls node={node} program={program} />}
              </li>
            );
          })}
        </ul>
      )}
    </Loaded>
  );
}
