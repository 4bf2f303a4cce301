import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { useToasts } from '../../../ui/toasts/toasts.js';

export type SourcesView = Schemas['UserSourcesView'];
type Patch = Schemas['UserSourcesSpecPatch'];
export const SOURCES_KEY = ['user-sources'];

/** Saves only the changed fields of one user source (LDAP or OpenID Connect). */
export function useSavingSource<Kind extends keyof Patch>(
  view: SourcesView,
  kind: Kind,
  { wanted, isEditing, onSaved }: { wanted: NonNullable<Patch[Kind]>; isEditing: boolean; onSaved: () => void },
) {
  const queries = useQueryClient();
  const { notify } = useToasts();
  const { dialog, onlyPatchOf } = useTwoEditors(view, { spec: wanted }, isEditing);
  const { mutate, error, isPending } = useMutation({
    mutationFn: (attempt: Attempt) => {
      const { params, body } = onlyPatchOf(attempt);
      return answerOf(api.PATCH('/api/v1/user-sources', { params, body: { spec: { [kind]: body.spec } } }));
    },
    onSuccess: (saved) => {
      queries.setQueryData(SOURCES_KEY, saved);
      onSaved();
      notify(texts.settings.saved);
    },
  });
  return { dialog, mutate, error, isPending };
}
