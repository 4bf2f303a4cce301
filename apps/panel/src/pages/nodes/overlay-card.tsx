import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Loaded } from '../../ui/page.js';
import { StateLabel } from '../../ui/state-label.js';

const t = texts.overlay;
const REFRESH_MS = 3000;

function EnableDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [network, setNetwork] = useState('');
  const send = () =>
    answerOf(api.POST('/api/v1/cluster/overlay/enable', { body: network.trim() === '' ? {} : { network } }));
  return (
    <FormDialog title={t.title} about={t.enableAbout} submit={t.enable} send={send} onClose={onClose}>
      <TextField label={t.network} help={t.networkHelp} pointer="/network" value={network} onChange={setNetwork} />
    </FormDialog>
  );
}

function DisableDialog({ onClose }: { onClose: () => void }): ReactElement {
  const send = () => answerOf(api.POST('/api/v1/cluster/overlay/disable'));
  return (
    <FormDialog title={t.title} about={t.disableAbout} submit={t.disable} isDanger send={send} onClose={onClose} />
  );
}

function NodeLine({ node: { name, address, state, reason } }: { node: Schemas['OverlayNodeView'] }): ReactElement {
  return (
    <li>
      <div className="grow">
        {name} <span className="soft">{address}</span>
        {state !== 'up' && <p className="soft">{reason}</p>}
      </div>
      {state === 'connecting' ? <StateLabel state="applying" text={t.connecting} /> : <StateLabel state={state} />}
    </li>
  );
}

export function OverlayCard(): ReactElement {
  const [dialog, setDialog] = useState<'enable' | 'disable' | null>(null);
  const overlay = useQuery({
    queryKey: ['overlay'],
    queryFn: () => answerOf(api.GET('/api/v1/cluster/overlay')),
    refetchInterval: REFRESH_MS,
  });
  const action = overlay.data?.state === 'off' ? 'enable' : 'disable';
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <Loaded query={overlay}>
          {({ network, nodes }) => (
            <div className="stack">
              <p>{network ?? t.about}</p>
              {nodes.length > 0 && (
                <ul className="lines">
                  {nodes.map((node) => (
                    <NodeLine key={node.nodeId} node={node} />
                  ))}
                </ul>
              )}
              <div>
                <ActionButton scope="cluster:write" variant="secondary" onClick={() => setDialog(action)}>
                  {t[action]}
                </ActionButton>
              </div>
            </div>
          )}
        </Loaded>
      </CardBody>
      {dialog === 'enable' && <EnableDialog onClose={() => setDialog(null)} />}
      {dialog === 'disable' && <DisableDialog onClose={() => setDialog(null)} />}
    </Card>
  );
}
