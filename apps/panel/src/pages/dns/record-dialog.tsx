import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTrackOperation } from '../../changes/changes.js';
import { useOtherEditor } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { type Attempt, FormDialog } from '../../ui/dialogs/form-dialog.js';

type Zone = Schemas['DnsZoneView'];
type ZoneRecord = Schemas['DnsRecordView'];

const t = texts.dns;
const TYPES = (Object.keys(t.examples) as ZoneRecord['type'][]).map((type) => [type, type] as const);
const NEW_RECORD: ZoneRecord = { name: '', type: 'A', ttl: 3600, value: '' };
const TTL_MAX_SECONDS = 604_800;

export type RecordAction = { readonly what: 'add' } | { readonly what: 'edit' | 'remove'; readonly record: ZoneRecord };

interface RecordDialogProps {
  readonly zone: Zone;
  readonly action: RecordAction;
  readonly onSaved: () => void;
  readonly onClose: () => void;
}

/** Adds, changes or deletes one record. After an edit conflict, it does so among the other user's records. */
export function RecordDialog({ zone, action, onSaved, onClose }: RecordDialogProps): ReactElement {
  const old = action.what === 'add' ? null : action.record;
  const [record, setRecord] = useState(old ?? NEW_RECORD);
  const [ttl, setTtl] = useState(String(record.ttl));
  const { dialog, seenIn } = useOtherEditor(zone);
  const trackOperation = useTrackOperation();
  const isRemoval = action.what === 'remove';
  const isOld = ({ name, type, value }: ZoneRecord): boolean =>
    name === old?.name && type === old.type && value === old.value;
  // A new record comes last, so that the API blames it, and not an older one, for a conflict.
  const findPlace = ({ spec: { records } }: Zone): number =>
    records.some(isOld) ? records.findIndex(isOld) : records.length;
  const pointer = `/spec/records/${findPlace(zone)}`;
  const save = (attempt: Attempt) => {
    const seen = seenIn(attempt);
    const { name, type, value } = record;
    const records = [...seen.spec.records];
    records.splice(findPlace(seen), 1, ...(isRemoval ? [] : [{ name, type, value, ttl: Number(ttl) }]));
    const params = { path: { id: zone.id }, header: ifMatch(seen), query: { dryRun: attempt.dryRun } };
    return answerOf(api.PATCH('/api/v1/dns-zones/{id}', { params, body: { spec: { records } } }));
  };
  return (
    <FormDialog
      {...dialog}
      title={{ add: t.addRecord, edit: t.editRecord, remove: t.removeRecord }[action.what]}
      about={
        isRemoval ? (
          <code className="fingerprint">{`${record.name} ${record.type} ${record.value}`}</code>
        ) : (
          zone.spec.domain
        )
      }
      submit={isRemoval ? texts.kinds.remove : texts.kinds.save}
      isDanger={isRemoval}
      isFit={record.value.trim() !== '' && ttl !== ''}
      send={save}
      onDone={({ operation }) => {
        trackOperation(operation);
        onSaved();
      }}
      onClose={onClose}
    >
      {!isRemoval && (
        <>
          <TextField
            label={t.name}
            help={t.nameHelp(zone.spec.domain)}
            placeholder="@"
            value={record.name}
            onChange={(name) => setRecord({ ...record, name })}
            autoFocus
          />
          <Choice
            label={t.type}
            value={record.type}
            options={TYPES}
            onChange={(type) => setRecord({ ...record, type })}
          />
          <TextField
            label={t.value}
            help={t.valueHelp(t.examples[record.type])}
            pointer={pointer}
            value={record.value}
            onChange={(value) => setRecord({ ...record, value })}
            isRequired
          />
          <TextField
            label={t.ttlInSeconds}
            help={t.ttlHelp}
            type="number"
            min={0}
            max={TTL_MAX_SECONDS}
            value={ttl}
            onChange={setTtl}
          />
        </>
      )}
    </FormDialog>
  );
}
