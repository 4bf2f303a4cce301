import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { useTags } from '../../ui/dialogs/use-tags.js';
import { wordsIn } from '../../ui/typed.js';

const t = texts.storage;
const rare = texts.rareSettings;
const NFS_VERSIONS = (['4.2', '4.1', '4.0', '3'] as const).map((version) => [version, version] as const);

interface EditStoreDialogProps {
  readonly store: Schemas['StoreView'];
  readonly onDone: (answer: { operation: Schemas['OperationView'] | null }) => void;
  readonly onClose: () => void;
}

/** Edits the description and tags of a store, and how the nodes reach an external NFS server. */
export function EditStoreDialog({ store, onDone, onClose }: EditStoreDialogProps): ReactElement {
  const [description, setDescription] = useState(store.spec.description);
  const [servers, setServers] = useState(store.spec.servers?.join(', ') ?? '');
  const [nfsVersion, setNfsVersion] = useState(store.spec.nfsVersion ?? '4.2');
  const [tags, tagsInput] = useTags(store);
  const { dialog, patchOf } = useTwoEditors(store, {
    tags,
    spec: { description, servers: wordsIn(servers), nfsVersion },
  });
  const save = (attempt: Attempt) => answerOf(api.PATCH('/api/v1/stores/{id}', { ...patchOf(attempt) }));
  return (
    <FormDialog
      {...dialog}
      size="small"
      title={rare.store.editTitle(store.name)}
      submit={t.save}
      send={save}
      trial={save}
      onDone={onDone}
      onClose={onClose}
    >
      <TextField label={rare.description} pointer="/spec/description" value={description} onChange={setDescription} />
      {store.spec.kind === 'external' && (
        <>
          <TextField
            label={t.servers}
            help={t.serversHelp}
            pointer="/spec/servers"
            value={servers}
            onChange={setServers}
            isRequired
          />
          <Choice
            label={rare.store.nfsVersion}
            pointer="/spec/nfsVersion"
            value={nfsVersion}
            options={NFS_VERSIONS}
            onChange={setNfsVersion}
          />
        </>
      )}
      {tagsInput}
    </FormDialog>
  );
}
