import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { bytesIn } from '../../ui/space.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { MoveDialog } from '../sites/moves/move-dialog.js';
import { ReturnDialog } from '../sites/moves/return-dialog.js';
import { ReplicaDialog } from './replica-dialog.js';

const t = texts.storage;
const GIB = 1024 ** 3;

export interface AskedStore {
  readonly what: 'grow' | 'default' | 'replicate' | 'unreplicate' | 'move' | 'stay' | 'return' | 'remove';
  readonly store: Schemas['StoreView'];
}

/** What can be done with a store that is there. */
export function StoreChangeDialog({ asked, onClose }: { asked: AskedStore; onClose: () => void }): ReactElement {
  const { id, name, revision, spec } = asked.store;
  const [sizeGib, setSizeGib] = useState(String(Math.ceil((spec.sizeBytes ?? 0) / GIB)));
  const sizeBytes = bytesIn(sizeGib);
  const queries = useQueryClient();
  const { follow } = useToasts();
  const params = { path: { id }, header: { 'If-Match': `"${revision}"` } };
  const patch = (change: Schemas['StoreSpecPatch']) =>
    answerOf(api.PATCH('/api/v1/stores/{id}', { params, body: { spec: change } }));
  const common = {
    onClose,
    onDone: ({ operation }: { operation: Parameters<typeof follow>[0] }) => {
      follow(operation);
      void queries.invalidateQueries({ queryKey: ['stores'] });
    },
  };
  switch (asked.what) {
    case 'grow':
      return (
        <ConfirmDialog
          {...common}
          title={t.growTitle(name)}
          submit={t.save}
          isFit={sizeBytes !== null}
          send={() => patch({ sizeBytes: sizeBytes ?? 0 })}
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
    case 'default':
      return (
        <ConfirmDialog
          {...common}
          title={t.defaultTitle(name)}
          about={t.defaultWhy}
          submit={t.makeDefault}
          send={() => patch({ isDefault: true })}
        />
      );
    case 'replicate':
      return <ReplicaDialog {...common} store={asked.store} />;
    case 'unreplicate':
      return (
        <ConfirmDialog
          {...common}
          isDanger
          title={t.replica.removeTitle(name)}
          about={t.replica.removeWhy}
          submit={t.replica.remove}
          send={() => patch({ replica: null })}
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
          send={() => answerOf(api.DELETE('/api/v1/stores/{id}', { params }))}
        />
      );
  }
}
