import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useOtherEditor } from '../../../changes/two-editors.js';
import { UndoOffer } from '../../../changes/undo-offer.js';
import { PLAIN, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { useToasts } from '../../../ui/toasts/toasts.js';

type View = Schemas['DirectorSettingsView'];
const KEY = ['director-settings'];

/** Fetches the settings shared by all directors, or the overrides of director `nodeId`. */
export function useDirectorSettings(nodeId: string | null): ReturnType<typeof useQuery<View>> {
  return useQuery<View>({
    queryKey: [...KEY, nodeId],
    queryFn: () =>
      nodeId === null
        ? answerOf(api.GET('/api/v1/director-settings'))
        : answerOf(api.GET('/api/v1/nodes/{id}/director-settings', { params: { path: { id: nodeId } } })),
  });
}

/** Saves a change to the director settings, and returns the operation that applies it to the nodes. */
async function patchDirectorSettings(
  seen: View,
  spec: Schemas['DirectorSettingsChange'],
): Promise<Schemas['OperationView'] | null> {
  const { nodeId } = seen;
  const header = ifMatch(seen);
  if (nodeId === null) {
    const answer = api.PATCH('/api/v1/director-settings', { params: { header }, body: { spec } });
    return (await answerOf(answer)).operation;
  }
  const params = { path: { id: nodeId }, header };
  const answer = api.PATCH('/api/v1/nodes/{id}/director-settings', { params, body: { spec } });
  return (await answerOf(answer)).operation;
}

interface SettingsChange extends Pick<ReturnType<typeof useOtherEditor>, 'dialog'> {
  readonly save: (spec: Schemas['DirectorSettingsChange'], attempt?: Attempt) => Promise<void>;
  readonly mutate: (spec: Schemas['DirectorSettingsChange'], attempt?: Attempt) => void;
  readonly error: Error | null;
  readonly isPending: boolean;
}

export function useChangeDirectorSettings(view: View, isEditing: boolean, onDone?: () => void): SettingsChange {
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const { dialog, seenIn } = useOtherEditor(view, isEditing);
  const save: SettingsChange['save'] = async (spec, attempt = PLAIN) => {
    try {
      trackOperation(await patchDirectorSettings(seenIn(attempt), spec), UndoOffer);
    } finally {
      await queries.invalidateQueries({ queryKey: KEY });
    }
    onDone?.();
  };
  const { mutate, error, isPending } = useMutation({ mutationFn: (args: Parameters<typeof save>) => save(...args) });
  return { dialog, save, mutate: (...args) => mutate(args), error, isPending };
}
