import { Checkbox } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTrackOperation } from '../../changes/changes.js';
import { useOtherEditor } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';

type Device = Schemas['FenceDeviceView'];
const t = texts.twoMachines;
const KINDS = Object.entries(t.kinds) as [Device['kind'], string][];
const PACKAGES: Partial<Record<Device['kind'], string>> = { ipmi: 'ipmitool', apc: 'snmp' };
const EMPTY = { kind: 'redfish', host: '', port: null, userName: '', target: null, verifiesCertificate: true } as const;

export interface FenceProps {
  readonly node: Schemas['RoleNodeView'];
  readonly device: Device | undefined;
  /** The revision of the redundancy settings, which the fence devices belong to. */
  readonly revision: number;
}

export function FenceDialog({ node, device, revision, onClose }: FenceProps & { onClose: () => void }): ReactElement {
  const first = device ?? EMPTY;
  const { dialog, seenIn } = useOtherEditor({ id: node.nodeId, revision, spec: { ...device, trouble: null } });
  const [kind, setKind] = useState<Device['kind']>(first.kind);
  const [verifiesCertificate, setVerifies] = useState<boolean>(first.verifiesCertificate);
  const [typed, setTyped] = useState({
    host: first.host,
    port: String(first.port ?? ''),
    userName: first.userName,
    password: '',
    target: first.target ?? '',
  });
  const trackOperation = useTrackOperation();
  const field = (name: keyof typeof typed) => ({
    label: t[name],
    value: typed[name],
    pointer: `/${name}`,
    onChange: (value: string) => setTyped({ ...typed, [name]: value }),
  });
  const body = {
    kind,
    verifiesCertificate,
    host: typed.host.trim(),
    ...(kind === 'apc' ? {} : { userName: typed.userName.trim() }),
    password: typed.password,
    ...(typed.port === '' ? {} : { port: Number(typed.port) }),
    ...(kind === 'ipmi' || typed.target.trim() === '' ? {} : { target: typed.target.trim() }),
  };
  const save = (attempt: Attempt) => {
    const params = { path: { id: node.nodeId }, header: ifMatch(seenIn(attempt)), query: { dryRun: attempt.dryRun } };
    return answerOf(api.PUT('/api/v1/redundancy/fence-devices/{id}', { params, body }));
  };
  return (
    <FormDialog
      {...dialog}
      // A fence device is always saved whole, with its password, so concurrent edits cannot be merged.
      insist={{ ...dialog.insist, text: texts.changes.mine }}
      size="small"
      title={t.fenceOf(node.name)}
      about={`${t.setWhy} ${t.needs(PACKAGES[kind] ?? 'fence-agents')}`}
      submit={texts.redundancy.save}
      isFit={![body.host, body.userName, body.password].includes('')}
      send={save}
      trial={save}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Choice label={t.kind} value={kind} options={KINDS} onChange={setKind} />
      <TextField {...field('host')} isRequired autoFocus />
      <TextField {...field('port')} help={t.portHelp} type="number" min={1} max={65_535} />
      {kind !== 'apc' && <TextField {...field('userName')} isRequired />}
      <TextField {...field('password')} label={kind === 'apc' ? t.community : t.password} type="password" isRequired />
      {kind !== 'ipmi' && <TextField {...field('target')} help={t.targetHelp[kind]} isRequired={kind !== 'redfish'} />}
      {kind !== 'ipmi' && kind !== 'apc' && (
        <Checkbox
          id="fence-verifies"
          label={t.verifies}
          isChecked={verifiesCertificate}
          onChange={(_event, isOn) => setVerifies(isOn)}
        />
      )}
    </FormDialog>
  );
}
