import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useOtherEditor } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { type Attempt } from '../../ui/dialogs/form-dialog.js';
import { bytesIn } from '../../ui/space.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { EditStoreDialog } from './edit-dialog.js';
import { MoveDialog } from './moves/move-dialog.js';
import { ReturnDialog } from './moves/return-dialog.js';
import { ReplicaDialog } from './replica-dialog.js';

const t = texts.storage;
const GIB = 1024 ** 3;

export interface AskedStore {
  readonly what:
    | 'edit'
    | 'grow'
    | 'quotas'
    | 'default'
    | 'replicate'
    | 'unreplicate'
    | 'move'
    | 'stay'
    | 'return'
    | 'remove';
  readonly store: Schemas['StoreView'];
}

/** Shows the form or confirmation dialog for one action on an existing store. */
export function StoreChangeDialog({ asked, onClose }: { asked: AskedStore; onClose: () => void }): ReactElement {
  const { id, name, spec } = asked.store;
  const [sizeGib, setSizeGib] = useState(String((spec.sizeBytes ?? 0) / GIB));
  const [quotaPath, setQuotaPath] = useState(spec.quotaPath ?? spec.path ?? '');
  const sizeBytes = bytesIn(sizeGib);
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const { dialog, seenIn } = useOtherEditor(asked.store);
  const paramsOf = (attempt: Attempt) => ({
    path: { id },
    header: ifMatch(seenIn(attempt)),
    query: { dryRun: attempt.dryRun },
  });
  const patch = (change: Schemas['StoreSpecPatch']) => (attempt: Attempt) =>
    answerOf(api.PATCH('/api/v1/stores/{id}', { params: paramsOf(attempt), body: { spec: change } }));
  const common = {
    ...dialog,
    onClose,
    onDone: ({ operation }: { operation: Parameters<typeof trackOperation>[0] }) => {
      trackOperation(operation);
      void queries.invalidateQueries({ queryKey: ['stores'] });
    },
  };
  switch (asked.what) {
    case 'edit':
      return <EditStoreDialog store={asked.store} onDone={common.onDone} onClose={onClose} />;
    case 'grow':
      return (
        <ConfirmDialog
          {...common}
          title={t.growTitle(name)}
          submit={t.save}
          isFit={sizeBytes !== null}
          send={patch({ sizeBytes: sizeBytes ?? 0 })}
        >
          <TextField
            label={t.sizeGib}
            help={t.sizeHelp}
            value={sizeGib}
            fault={sizeBytes === null ? t.noSize : null}
            onChange={setSizeGib}
            pointer="/spec/sizeBytes"
            isRequired
            autoFocus
          />
        </ConfirmDialog>
      );
    case 'quotas':
      return (
        <ConfirmDialog
          {...common}
          title={t.quotas.editTitle(name)}
          about={t.quotas.about}
          submit={t.save}
          send={patch({ quotaPath: quotaPath.trim() || null })}
        >
          <TextField
            label={t.quotas.path}
            help={t.quotas.pathHelp}
            value={quotaPath}
            onChange={setQuotaPath}
            pointer="/spec/quotaPath"
            autoFocus
          />
        </ConfirmDialog>
      );
    case 'default':
      return (
        <ConfirmDialog
          {...common}
          title={t.defaultTitle(name)}
          about={t.defaultWhy}
          submit={t.makeDefault}
          send={patch({ isDefault: true })}
        />
      );
    case 'replicate':
      return <ReplicaDialog onDone={common.onDone} onClose={onClose} store={asked.store} />;
    case 'unreplicate':
      return (
        <ConfirmDialog
          {...common}
          isDanger
          title={t.replica.removeTitle(name)}
          about={t.replica.removeWhy}
          submit={t.replica.remove}
          send={patch({ replica: null })}
        />
      );
    case 'move':
      return <MoveDialog what={{ all: asked.store }} onClose={onClose} />;
    case 'stay':
      return (
        <ConfirmDialog
          {...common}
          title={texts.moves.stayAllTitle(name)}
          about={texts.moves.stayAllWhy}
          submit={texts.moves.stay}
          send={async () => {
            await answerOf(api.POST('/api/v1/stores/{id}/move/cancel', { params: { path: { id } } }));
            return { operation: null };
          }}
        />
      );
    case 'return':
      return <ReturnDialog store={asked.store} onClose={onClose} />;
    case 'remove':
      return (
        <ConfirmDialog
          {...common}
          isDanger
          title={t.removeTitle(name)}
          about={t.removeWhy}
          submit={t.remove}
          typeName={name}
          insist={{ ...dialog.insist, text: t.remove }}
          send={(attempt) => answerOf(api.DELETE('/api/v1/stores/{id}', { params: paramsOf(attempt) }))}
        />
      );
  }
}
