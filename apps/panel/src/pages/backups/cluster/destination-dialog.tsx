import { Checkbox, ClipboardCopy, FormGroup, Radio } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { Loaded } from '../../../ui/page.js';

const t = texts.backups.form;
const KINDS = ['sftp', 's3', 'folder'] as const;

function kindOfPlace(place: string | null): (typeof KINDS)[number] {
  if (place?.startsWith('/') === true) return 'folder';
  return place?.startsWith('s3:') === true ? 's3' : 'sftp';
}

function PublicKey(): ReactElement {
  const key = useQuery({
    queryKey: ['backup-ssh-key'],
    queryFn: () => answerOf(api.POST('/api/v1/backup-destination/ssh-key')),
    staleTime: Infinity,
  });
  return (
    <Field label={t.publicKey} help={t.publicKeyHelp}>
      {() => (
        <Loaded query={key}>
          {({ publicKey }) => (
            <ClipboardCopy isReadOnly isCode textAriaLabel={t.publicKey} hoverTip={t.copy} clickTip={t.copied}>
              {publicKey}
            </ClipboardCopy>
          )}
        </Loaded>
      )}
    </Field>
  );
}

export function DestinationDialog({
  saved,
  onClose,
}: {
  saved: Schemas['BackupDestinationView'];
  onClose: () => void;
}): ReactElement {
  const [header] = useState(ifMatch(saved));
  const [kind, setKind] = useState(kindOfPlace(saved.place));
  const [places, setPlaces] = useState({ sftp: '', s3: '', folder: '', [kind]: saved.place ?? '' });
  const [login, setLogin] = useState({
    accessKeyId: saved.accessKeyId ?? '',
    secretAccessKey: '',
    region: saved.region ?? '',
  });
  const [acceptNewHostKey, setAcceptNewHostKey] = useState(false);
  const trackOperation = useTrackOperation();
  const typed = places[kind].trim();
  const body =
    kind === 's3' ? { place: typed.replace(/^(s3:)?/i, 's3:'), ...login } : { place: typed, acceptNewHostKey };
  const bind = (field: keyof typeof login) => ({
    label: t[field],
    pointer: `/${field}`,
    value: login[field],
    onChange: (value: string) => setLogin({ ...login, [field]: value }),
  });
  return (
    <FormDialog
      title={t.title}
      about={t.about}
      submit={t.submit}
      isFit={typed !== ''}
      send={() => answerOf(api.PUT('/api/v1/backup-destination', { params: { header }, body }))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <FormGroup role="radiogroup" isInline fieldId="destination-kind" label={t.kind}>
        {KINDS.map((one) => (
          <Radio
            key={one}
            id={`destination-${one}`}
            name="destination-kind"
            label={t.kinds[one]}
            isChecked={kind === one}
            onChange={() => setKind(one)}
          />
        ))}
      </FormGroup>
      <TextField
        label={texts.backups.place}
        pointer="/place"
        help={t.placeHelp[kind]}
        placeholder={t.examples[kind]}
        isRequired
        value={places[kind]}
        onChange={(place) => setPlaces({ ...places, [kind]: place })}
      />
      {kind === 'sftp' && <PublicKey />}
      {kind === 'sftp' && saved.hostKey !== null && (
        <Checkbox
          id="destination-host-key"
          label={t.acceptNewHostKey}
          isChecked={acceptNewHostKey}
          onChange={(_, isOn) => setAcceptNewHostKey(isOn)}
        />
      )}
      {kind === 's3' && (
        <>
          <TextField {...bind('accessKeyId')} isRequired />
          <TextField
            {...bind('secretAccessKey')}
            type="password"
            {...(saved.accessKeyId === null ? { isRequired: true } : { help: t.keepSecret })}
          />
          <TextField {...bind('region')} help={t.regionHelp} />
        </>
      )}
    </FormDialog>
  );
}
