import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { Loaded } from '../../../ui/page.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { Forecast } from './forecast.js';

const t = texts.moves;

/** Moves the sites that left a store in its last move back to that store. */
export function ReturnDialog({ store, onClose }: { store: Schemas['StoreView']; onClose: () => void }): ReactElement {
  const { id, name } = store;
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const requestReturn = (query: { dryRun?: boolean }) =>
    answerOf(api.POST('/api/v1/stores/{id}/move/return', { params: { path: { id }, query } }));
  const plan = useQuery({
    queryKey: ['preview', 'store-return', id],
    queryFn: () => requestReturn({ dryRun: true }),
    retry: false,
    gcTime: 0,
  });
  return (
    <FormDialog
      title={t.returnTitle(name)}
      about={t.about}
      submit={t.submit}
      isFit={!plan.isError}
      isReady={plan.data !== undefined}
      send={() => requestReturn({})}
      onDone={({ operation }) => {
        trackOperation(operation);
        void queries.invalidateQueries({ queryKey: ['sites'] });
      }}
      onClose={onClose}
    >
      <Loaded query={plan}>{(known) => <Forecast plan={known} />}</Loaded>
    </FormDialog>
  );
}
