import { FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { changedOf } from '../../changes/differences.js';
import { texts } from '../../texts/index.js';
import { Field, TextField } from '../../ui/dialogs/field.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { useTags } from '../../ui/dialogs/use-tags.js';
import { ValueFields, type ValueInputs } from '../../ui/dialogs/value-fields.js';
import { DeleteDialog } from '../dialogs/delete-dialog.js';
import { EditDialog } from '../../changes/edit-dialog.js';
import type { Edit } from '../../changes/edits.js';
import { findPolicy } from '../inheritance.js';
import { endpointOf, useNodes, type Server, type Service, usePolicies } from '../queries.js';

const t = texts.servers;
const METHODS = ['direct-routing', 'masquerading', 'tunneling'] as const;
type Method = Schemas['ForwardingMethod'];
const rare = texts.rareSettings.server;

const TUNNEL_INPUTS: ValueInputs = {
  type: { ...rare.type, type: 'choice', options: Object.entries({ ipip: 'IP in IP', gue: 'GUE', gre: 'GRE' }) },
  port: { ...rare.port, type: 'number', min: 0, max: 65_535, usual: 0 },
  checksum: { ...rare.checksum, type: 'choice', options: Object.entries(rare.checksums) },
};

const RARE_INPUTS: ValueInputs = {
  checkPath: {
    ...rare.checkPath,
    type: 'choice',
    options: [[null, rare.eachCheck], ...Object.entries(texts.rareSettings.check.paths)],
  },
  drainMode: { ...rare.drainMode, type: 'choice', options: Object.entries(rare.drainModes) },
};

export function MethodField({ value, onChange }: { value: Method; onChange: (value: Method) => void }): ReactElement {
  return (
    <Field label={t.method} help={t.methodHelp[value]} pointer="/spec/forwardingMethod">
      {({ id, describedBy }) => (
        <FormSelect
          id={id}
          value={value}
          aria-describedby={describedBy}
          onChange={(_event, next) => onChange(METHODS.find((method) => method === next) ?? value)}
        >
          {METHODS.map((method) => (
            <FormSelectOption key={method} value={method} label={t.methods[method]} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}

const isWeight = (text: string): boolean => /^\d{1,10}$/.test(text);

interface ServerDialogProps {
  readonly service: Service;
  readonly server: Server;
  readonly onClose: () => void;
}

export function EditServer({ service, server, onClose }: ServerDialogProps): ReactElement {
  // Only what differs from the server as it was opened is sent, so that another user's changes stay.
  const [opened] = useState(server);
  const { spec } = opened;
  const [weight, setWeight] = useState(String(spec.weight));
  const [upper, setUpper] = useState(String(spec.upperThreshold));
  const [lower, setLower] = useState(String(spec.lowerThreshold));
  const [method, setMethod] = useState<Method>(spec.forwardingMethod);
  const [firstTunnel] = useState<Schemas['TunnelSpec']>(spec.tunnel ?? { type: 'ipip' });
  const [tunnel, setTunnel] = useState(firstTunnel);
  const [options, setOptions] = useState({ checkPath: spec.checkPath, drainMode: spec.drainMode });
  const [tags, tagsInput] = useTags(opened);
  const edit = (revision: number): Edit => ({
    resource: 'real-server',
    action: 'update',
    id: server.id,
    revision,
    virtualServiceId: service.id,
    body: {
      ...changedOf(opened, { tags }),
      spec: changedOf(spec, {
        ...options,
        ...(method === 'tunneling' && tunnel !== firstTunnel && { tunnel }),
        weight: Number(weight),
        upperThreshold: Number(upper),
        lowerThreshold: Number(lower),
        forwardingMethod: method,
      }),
    },
  });
  return (
    <EditDialog
      title={t.editTitle(endpointOf(server), service.name)}
      submit={t.save}
      isFit={[weight, upper, lower].every(isWeight)}
      present={server}
      edit={edit}
      onClose={onClose}
    >
      <TextField
        label={t.weight}
        help={t.weightHelp}
        pointer={'/spec/weight'}
        type={'number'}
        min={0}
        value={weight}
        onChange={setWeight}
        isRequired
      />
      <MethodField value={method} onChange={setMethod} />
      <TextField
        label={t.upper}
        help={t.upperHelp}
        pointer={'/spec/upperThreshold'}
        type={'number'}
        min={0}
        value={upper}
        onChange={setUpper}
      />
      <TextField
        label={t.lower}
        help={t.lowerHelp}
        pointer={'/spec/lowerThreshold'}
        type={'number'}
        min={0}
        value={lower}
        onChange={setLower}
      />
      <MoreSettings>
        {method === 'tunneling' && (
          <ValueFields inputs={TUNNEL_INPUTS} pointer="/spec/tunnel" value={tunnel} onChange={setTunnel} />
        )}
        <ValueFields inputs={RARE_INPUTS} pointer="/spec" value={options} onChange={setOptions} />
        {tagsInput}
      </MoreSettings>
    </EditDialog>
  );
}

const OUTSIDE = 'outside';

/** Adds a real server: either a node, or an external server given by its address. */
export function AddServer({ service, onClose }: Omit<ServerDialogProps, 'server'>): ReactElement {
  const nodes = useNodes();
  const [nodeId, setNodeId] = useState(OUTSIDE);
  const [address, setAddress] = useState('');
  const [weight, setWeight] = useState('1');
  const [chosenMethod, setMethod] = useState<Method | null>(null);
  const policy = findPolicy(usePolicies().data?.items ?? [], service.spec.policy);
  const method = chosenMethod ?? policy?.spec.forwardingMethod ?? 'direct-routing';
  const [port, setPort] = useState('');
  const edit = (): Edit => ({
    resource: 'real-server',
    action: 'create',
    virtualServiceId: service.id,
    body: {
      spec: {
        ...(nodeId === OUTSIDE ? { address: address.trim() } : { nodeId }),
        weight: Number(weight),
        forwardingMethod: method,
        ...(method === 'masquerading' && port !== '' ? { port: Number(port) } : {}),
      },
    },
  });
  return (
    <EditDialog
      title={t.addTitle(service.name)}
      submit={t.add}
      isFit={isWeight(weight) && (nodeId !== OUTSIDE || address.trim() !== '')}
      edit={edit}
      onClose={onClose}
    >
      <Field label={t.node} pointer="/spec/nodeId">
        {({ id }) => (
          <FormSelect id={id} value={nodeId} onChange={(_event, value) => setNodeId(value)}>
            <FormSelectOption value={OUTSIDE} label={t.outside} />
            {(nodes.data?.items ?? []).map((node) => (
              <FormSelectOption key={node.id} value={node.id} label={node.name} />
            ))}
          </FormSelect>
        )}
      </Field>
      {nodeId === OUTSIDE && (
        <TextField label={t.address} pointer="/spec/address" value={address} onChange={setAddress} isRequired />
      )}
      <MethodField value={method} onChange={setMethod} />
      {chosenMethod === null && method === policy?.spec.forwardingMethod && (
        <p className="soft">{rare.methodOf(policy.name)}</p>
      )}
      {method === 'masquerading' && (
        <TextField
          label={t.port}
          help={t.portHelp}
          pointer={'/spec/port'}
          type={'number'}
          min={1}
          max={65_535}
          value={port}
          onChange={setPort}
        />
      )}
      <TextField
        label={t.weight}
        help={t.weightHelp}
        pointer={'/spec/weight'}
        type={'number'}
        min={0}
        value={weight}
        onChange={setWeight}
        isRequired
      />
    </EditDialog>
  );
}

/** Removes a real server. To remove the last one, the user must type its address to confirm. */
export function RemoveServer({ service, server, onClose }: ServerDialogProps): ReactElement {
  const { id, revision } = server;
  const isLast = service.realServers.length === 1;
  const name = endpointOf(server);
  return (
    <DeleteDialog
      title={t.removeTitle(name, service.name)}
      words={t.removal}
      edit={{ resource: 'real-server', action: 'delete', virtualServiceId: service.id, id, revision }}
      subject={{ virtualServiceId: service.id, realServerId: id }}
      isServing={server.spec.adminState === 'enabled'}
      {...(isLast ? { typeName: name } : {})}
      onClose={onClose}
    >
      {isLast && <p>{t.last}</p>}
    </DeleteDialog>
  );
}
