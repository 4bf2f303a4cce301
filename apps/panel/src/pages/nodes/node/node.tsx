import { Label, Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { maintenancesQuery, nodeQuery } from '../../../api/machines.js';
import { useMay } from '../../../api/session.js';
import { useUses } from '../../../api/uses.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { MaintenanceDialog } from '../../../ui/maintenance/maintenance-dialog.js';
import { MaintenancePanel } from '../../../ui/maintenance/maintenance-panel.js';
import { MissingPackagesOn } from '../../../ui/missing-packages.js';
import { ObjectPage } from '../../../ui/object-page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { shownNodeState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { NodeActivity } from './activity.js';
import { NodeImportFiles } from './import-files.js';
import { NodeNetwork } from './network.js';
import { NodeOverview } from './overview.js';
import { NodeServices } from './services.js';
import { NodeSettings } from './settings.js';
import { EditDialog } from '../edit-dialog.js';
import { RemoveDialog } from '../remove-dialog.js';
import { RecoverDialog } from '../../node-recovery/recover-dialog.js';

type Node = Schemas['NodeView'];
type Asked = 'edit' | 'maintenance' | 'recover' | 'remove';
const t = texts.nodes;

function Actions({ node }: { node: Node }): ReactElement {
  const [asked, setAsked] = useState<Asked | null>(null);
  const queries = useQueryClient();
  const { notify } = useToasts();
  const { id, name, spec, status } = node;
  const right = { scope: 'nodes:write', object: { resource: 'node', id } } as const;
  const readmit = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/nodes/{id}/readmit', { params: { path: { id } } })),
    onSuccess: () => {
      notify(name, t.readmitted);
      return queries.invalidateQueries({ queryKey: ['nodes'] });
    },
  });
  const close = (): void => setAsked(null);
  const open = (which: Asked) => (): void => setAsked(which);
  return (
    <>
      {status.membership === 'quarantined' && (
        <ActionButton {...right} onClick={() => readmit.mutate()}>
          {t.readmit}
        </ActionButton>
      )}
      {!spec.maintenance && (
        <ActionButton {...right} variant="secondary" onClick={open('maintenance')}>
          {t.maintenance}
        </ActionButton>
      )}
      <ActionButton {...right} variant="secondary" onClick={open('edit')}>
        {t.edit}
      </ActionButton>
      <ActionButton scope="cluster:write" variant="secondary" onClick={open('recover')}>
        {texts.recovery.open}
      </ActionButton>
      <ActionButton {...right} variant="secondary" isDanger onClick={open('remove')}>
        {t.remove}
      </ActionButton>
      {readmit.error !== null && <ProblemCard error={readmit.error} />}
      {asked === 'edit' && <EditDialog node={node} onClose={close} />}
      {asked === 'maintenance' && <MaintenanceDialog nodes={[node]} onClose={close} />}
      {asked === 'recover' && <RecoverDialog node={node} onClose={close} />}
      {asked === 'remove' && <RemoveDialog nodes={[node]} onClose={close} />}
    </>
  );
}

function Content({ node }: { node: Node }): ReactElement {
  const { tab = 'overview' } = useParams({ strict: false });
  const navigate = useNavigate();
  const { data } = useQuery(maintenancesQuery);
  const maintenance = data?.items.find(({ nodeId }) => nodeId === node.id);
  const mayImport = useMay('sites:write');
  const hostsSites = useUses().hosting;
  const { status } = node;
  return (
    <div className="stack">
      <p>
        <StateLabel state={shownNodeState(node)} isResting={node.spec.maintenance} />{' '}
        {status.membership !== 'member' && <Label isCompact>{t.membership[status.membership]}</Label>}{' '}
        <span className="soft">{status.reason}</span>
      </p>
      <MissingPackagesOn nodes={[node]} />
      {maintenance !== undefined && <MaintenancePanel maintenance={maintenance} />}
      <Tabs
        activeKey={tab}
        aria-label={node.name}
        mountOnEnter
        unmountOnExit
        onSelect={(_event, key) =>
          void navigate({ to: '/nodes/$nodeId/$tab', params: { nodeId: node.id, tab: String(key) } })
        }
      >
        <Tab eventKey="overview" title={<TabTitleText>{texts.node.overview}</TabTitleText>}>
          <NodeOverview node={node} />
        </Tab>
        <Tab eventKey="services" title={<TabTitleText>{texts.node.services}</TabTitleText>}>
          <NodeServices node={node} />
        </Tab>
        <Tab eventKey="network" title={<TabTitleText>{texts.nodeNetwork.title}</TabTitleText>}>
          <NodeNetwork node={node} />
        </Tab>
        {node.spec.roles.includes('director') && (
          <Tab eventKey="settings" title={<TabTitleText>{texts.node.settings}</TabTitleText>}>
            <NodeSettings nodeId={node.id} />
          </Tab>
        )}
        {mayImport && (hostsSites || tab === 'imports') && (
          <Tab eventKey="imports" title={<TabTitleText>{texts.files.imports.title}</TabTitleText>}>
            <NodeImportFiles nodeId={node.id} />
          </Tab>
        )}
        <Tab eventKey="activity" title={<TabTitleText>{texts.node.activity}</TabTitleText>}>
          <NodeActivity nodeId={node.id} />
        </Tab>
      </Tabs>
    </div>
  );
}

/** The page of one node: its state and the reason for it, its services, and its activity. */
export function NodePage(): ReactElement {
  const { nodeId = '' } = useParams({ strict: false });
  const node = useQuery(nodeQuery(nodeId));
  return (
    <ObjectPage
      query={node}
      kind="node"
      parent={{ to: '/nodes', text: texts.nav.nodes }}
      nameOf={({ name }) => name}
      actions={(present) => <Actions node={present} />}
    >
      {(present) => <Content node={present} />}
    </ObjectPage>
  );
}
