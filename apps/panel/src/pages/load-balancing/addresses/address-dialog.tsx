import { FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { nodesQuery } from '../../../api/machines.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { isTakenElsewhere } from '../../../changes/insistence.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { useTags } from '../../../ui/dialogs/use-tags.js';

const t = texts.addresses;

interface NodeChoiceProps {
  readonly label: string;
  readonly help?: string;
  readonly pointer: string;
  /** The label of the empty choice, or null if there is none. */
  readonly none: string | null;
  readonly nodes: readonly Schemas['NodeView'][];
  readonly value: string;
  readonly onChange: (id: string) => void;
}

function NodeChoice({ none, nodes, value, onChange, ...field }: NodeChoiceProps): ReactElement {
  return (
    <Field {...field}>
      {({ id }) => (
        <FormSelect id={id} value={value} onChange={(_event, chosen) => onChange(chosen)}>
          {none !== null && <FormSelectOption value="" label={none} />}
          {nodes.map((node) => (
            <FormSelectOption key={node.id} value={node.id} label={node.name} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}

interface AddressDialogProps {
  /** The address to edit, or null to add one. */
  readonly present: Schemas['AddressView'] | null;
  readonly onClose: () => void;
}

/** Adds or edits a virtual IP or a node address. */
export function AddressDialog({ present, onClose }: AddressDialogProps): ReactElement {
  const [address, setAddress] = useState(present?.spec.address ?? '');
  const [prefix, setPrefix] = useState(present === null ? '' : String(present.spec.prefixLength));
  const [description, setDescription] = useState(present?.spec.description ?? '');
  const [directorId, setDirectorId] = useState(present?.spec.preferredDirectorId ?? '');
  const [publicAddress, setPublicAddress] = useState(present?.spec.publicAddress ?? '');
  const [pairedWith, setPairedWith] = useState(present?.spec.pairedWith ?? '');
  const [nodeId, setNodeId] = useState(present?.spec.nodeId ?? '');
  const [tags, tagsInput] = useTags(present);
  const { data } = useQuery(nodesQuery);
  const trackOperation = useTrackOperation();
  const directors = (data?.items ?? []).filter(({ spec }) => spec.roles.includes('director'));
  // Also accept an address with a prefix length, as lists show it: 192.0.2.80/24.
  const [ip = '', length = prefix] = address.trim().split('/');
  const isIpv6 = ip.includes(':');
  const settings = {
    ...(isIpv6 ? { pairedWith: pairedWith.trim() || null } : { publicAddress: publicAddress.trim() || null }),
    description,
    nodeId: nodeId === '' ? null : nodeId,
    preferredDirectorId: directorId === '' || nodeId !== '' ? null : directorId,
    ...(length.trim() === '' ? {} : { prefixLength: Number(length) }),
  };
  const { dialog, patchOf } = useTwoEditors(present, { tags, spec: settings });
  const save = (attempt: Attempt) => {
    if (present !== null) return answerOf(api.PATCH('/api/v1/addresses/{id}', { ...patchOf(attempt) }));
    const query = { dryRun: attempt.dryRun, insistOnAddresses: attempt.over !== null };
    return answerOf(
      api.POST('/api/v1/addresses', { params: { query }, body: { tags, spec: { address: ip, ...settings } } }),
    );
  };
  return (
    <FormDialog
      title={present === null ? t.addTitle : t.editTitle(address)}
      about={texts.addresses.emptyWhy}
      submit={t.save}
      isFit={address.trim() !== '' && (present === null || prefix !== '')}
      send={save}
      trial={save}
      insist={{ codes: ['address-in-use'], text: texts.wizard.useAnyway, only: isTakenElsewhere }}
      {...(present === null ? {} : dialog)}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {present === null && (
        <TextField
          label={t.address}
          value={address}
          onChange={setAddress}
          pointer="/spec/address"
          placeholder="192.0.2.80/24"
          isRequired
          autoFocus
        />
      )}
      <TextField
        label={t.prefix}
        help={present === null ? `${t.prefixHelp} ${t.emptyPrefix}` : t.prefixHelp}
        type="number"
        min={1}
        max={128}
        isRequired={present !== null}
        value={prefix}
        onChange={setPrefix}
        pointer="/spec/prefixLength"
      />
      {present?.spec.nodeId !== null && (
        <NodeChoice
          label={t.node}
          help={t.nodeHelp}
          pointer="/spec/nodeId"
          none={present === null ? t.noNode : null}
          nodes={data?.items ?? []}
          value={nodeId}
          onChange={setNodeId}
        />
      )}
      {nodeId === '' && (
        <NodeChoice
          label={t.director}
          pointer="/spec/preferredDirectorId"
          none={t.anyDirector}
          nodes={directors}
          value={directorId}
          onChange={setDirectorId}
        />
      )}
      {isIpv6 ? (
        <TextField
          label={t.pairedWith}
          help={t.pairedWithHelp}
          value={pairedWith}
          onChange={setPairedWith}
          pointer="/spec/pairedWith"
        />
      ) : (
        <TextField
          label={t.publicAddress}
          help={t.publicAddressHelp}
          value={publicAddress}
          onChange={setPublicAddress}
          pointer="/spec/publicAddress"
        />
      )}
      <TextField label={t.description} value={description} onChange={setDescription} pointer="/spec/description" />
      <MoreSettings>{tagsInput}</MoreSettings>
    </FormDialog>
  );
}
