import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { UndoOffer } from '../../changes/undo-offer.js';
import { useAsBegun } from '../../ui/as-begun.js';
import { useToasts } from '../../ui/toasts/toasts.js';

type View = Schemas['DirectorSettingsView'];
const KEY = ['director-settings'];

/** The settings that all directors have, or what one of them has of its own. */
export function useDirectorSettings(nodeId: string | null): ReturnType<typeof useQuery<View>> {
  return useQuery<View>({
    queryKey: [...KEY, nodeId],
    queryFn: () =>
      nodeId === null
        ? answerOf(api.GET('/api/v1/director-settings'))
        : answerOf(api.GET('/api/v1/nodes/{id}/director-settings', { params: { path: { id: nodeId } } })),
  });
}

/** Changes them; the machines follow, and their operation is shown. */
async function patchDirectorSettings(
  { nodeId, revision }: Pick<View, 'nodeId' | 'revision'>,
  spec: Schemas['DirectorSettingsChange'],
): Promise<Schemas['OperationView'] | null> {
  const header = { 'If-Match': `"${revision}"` };
  if (nodeId === null) {
    const answer = api.PATCH('/api/v1/director-settings', { params: { header }, body: { spec } });
    return (await answerOf(answer)).operation;
  }
  const params = { path: { id: nodeId }, header };
  const answer = api.PATCH('/api/v1/nodes/{id}/director-settings', { params, body: { spec } });
  return (await answerOf(answer)).operation;
}

interface SettingsChange {
  /** `isOverOthers`: on top of what somebody else has changed since the form was begun. */
  readonly save: (spec: Schemas['DirectorSettingsChange'], isOverOthers?: boolean) => Promise<void>;
  readonly mutate: (spec: Schemas['DirectorSettingsChange'], isOverOthers?: boolean) => void;
  readonly error: Error | null;
  readonly isPending: boolean;
}

export function useChangeDirectorSettings(view: View, isEditing: boolean, onDone?: () => void): SettingsChange {
  const queries = useQueryClient();
  const { follow } = useToasts();
  const begun = useAsBegun(view, isEditing);
  const save: SettingsChange['save'] = async (spec, isOverOthers = false) => {
    try {
      follow(await patchDirectorSettings(isOverOthers ? view : begun, spec), UndoOffer);
    } finally {
      await queries.invalidateQueries({ queryKey: KEY });
    }
    onDone?.();
  };
  const { mutate, error, isPending } = useMutation({ mutationFn: (wish: Parameters<typeof save>) => save(...wish) });
  return { save, mutate: (...wish) => mutate(wish), error, isPending };
}
