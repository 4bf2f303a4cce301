import { useState, type ReactElement, type ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';

const t = texts.nodeNetwork;

interface DialogProps {
  readonly node: Schemas['NodeView'];
  readonly onClose: () => void;
}

interface ChangeDialogProps extends DialogProps {
  readonly title: string;
  readonly change: Schemas['NetworkChange'];
  readonly isFit?: boolean;
  readonly children?: ReactNode;
}

export function NetworkChangeDialog({ node: { id }, change, ...dialog }: ChangeDialogProps): ReactElement {
  const send = () =>
    answerOf(api.POST('/api/v1/nodes/{id}/network/changes', { params: { path: { id } }, body: { change } }));
  return <FormDialog {...dialog} about={t.rollsBack} submit={t.apply} send={send} />;
}

/** Adds an address, or replaces `former` in the same change. */
export function AddressDialog({
  former,
  ...dialog
}: DialogProps & { readonly former?: Schemas['InterfaceAddressView'] }): ReactElement {
  const [draft, setDraft] = useState({
    device: former?.device ?? '',
    address: former?.address ?? '',
    prefixLength: String(former?.prefixLength ?? 24),
  });
  const change = {
    addAddresses: [
      { device: draft.device.trim(), address: draft.address.trim(), prefixLength: Number(draft.prefixLength) },
    ],
    removeAddresses: former === undefined ? [] : [former.address],
  };
  return (
    <NetworkChangeDialog
      {...dialog}
      title={former === undefined ? t.add : t.editOf(former.address)}
      change={change}
      isFit={!Object.values(draft).includes('')}
    >
      {(['device', 'address', 'prefixLength'] as const).map((name) => (
        <TextField
          key={name}
          label={t[name]}
          isRequired
          pointer={`/change/addAddresses/0/${name}`}
          value={draft[name]}
          onChange={(value) => setDraft({ ...draft, [name]: value })}
        />
      ))}
    </NetworkChangeDialog>
  );
}

export function BondDialog(dialog: DialogProps): ReactElement {
  const [name, setName] = useState('bond0');
  const [text, setText] = useState('');
  const members = text.split(/[\s,]+/).filter(Boolean);
  const ports = (dialog.node.status.resources?.ports ?? [])
    .filter(({ bond }) => bond === null)
    .map((port) => port.name);
  return (
    <NetworkChangeDialog
      {...dialog}
      title={t.addBond}
      change={{ setBond: { name: name.trim(), members } }}
      isFit={members.length >= 2}
    >
      <TextField label={texts.common.name} isRequired pointer="/change/setBond/name" value={name} onChange={setName} />
      <TextField
        label={t.members}
        help={t.membersHelp(ports.join(', '))}
        isRequired
        pointer="/change/setBond/members"
        value={text}
        onChange={setText}
      />
    </NetworkChangeDialog>
  );
}
