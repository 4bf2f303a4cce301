import { Button } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { MoveDialog } from '../storage/moves/move-dialog.js';
import { CACHE_REQUESTS } from './php/cache-action.js';

type Site = Schemas['SiteView'];
const t = texts.siteBulk;

interface BulkAction {
  readonly name: keyof typeof t.actions;
  readonly appliesTo: (site: Site) => boolean;
  readonly send: (id: string) => Promise<{ readonly response: Response }>;
}

const setState = (state: 'active' | 'suspended') => (id: string) =>
  api.PATCH('/api/v1/sites/{id}', { params: { path: { id }, header: { 'If-Match': '*' } }, body: { spec: { state } } });

const ACTIONS: readonly BulkAction[] = [
  {
    name: 'restart-php',
    appliesTo: ({ spec }) => spec.state === 'active' && spec.php,
    send: CACHE_REQUESTS['restart-php'],
  },
  {
    name: 'purge-cache',
    appliesTo: ({ spec }) => spec.state === 'active' && spec.usesPageCache,
    send: CACHE_REQUESTS['purge-cache'],
  },
  { name: 'suspend', appliesTo: ({ spec }) => spec.state === 'active', send: setState('suspended') },
  {
    name: 'resume',
    appliesTo: ({ spec, status }) => spec.state === 'suspended' && !status.isSuspendedWithAccount,
    send: setState('active'),
  },
];

interface BulkProps {
  readonly sites: readonly Site[];
  readonly onDone: () => void;
}

/** Changes one site after the other. After a refusal, another attempt continues with the sites that are left. */
function BulkDialog({
  action,
  sites,
  onDone,
  onClose,
}: BulkProps & { action: BulkAction; onClose: () => void }): ReactElement {
  const [all] = useState(() => sites.filter(action.appliesTo));
  const [doneCount, setDoneCount] = useState(0);
  const isOpen = useRef(true);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  const queries = useQueryClient();
  const { notify } = useToasts();
  const title = t.title(t.actions[action.name], all.length);
  const left = all.slice(doneCount);
  const sendAll = async (): Promise<void> => {
    for (const { id } of left) {
      if (!isOpen.current) return;
      await answerOf(action.send(id));
      setDoneCount((count) => count + 1);
    }
    notify(title, t.accepted);
    onDone();
    void queries.invalidateQueries({ queryKey: ['sites'] });
  };
  return (
    <ConfirmDialog
      title={title}
      about={action.name === 'suspend' ? texts.sites.suspendWhy : undefined}
      submit={t.actions[action.name]}
      send={sendAll}
      onClose={onClose}
    >
      {doneCount > 0 && <p role="status">{t.progress(doneCount, all.length)}</p>}
      <p className="wrap">{left.map((site) => site.title).join(', ')}</p>
    </ConfirmDialog>
  );
}

/** The actions that apply to at least one of the selected sites. */
export function BulkActions({ sites, onDone }: BulkProps): ReactElement {
  const [asked, setAsked] = useState<BulkAction | 'move' | null>(null);
  const close = (): void => setAsked(null);
  return (
    <>
      {sites.length > 0 && (
        <>
          <strong>{t.selected(sites.length)}</strong>
          {ACTIONS.filter(({ appliesTo }) => sites.some(appliesTo)).map((action) => (
            <Button key={action.name} variant="secondary" size="sm" onClick={() => setAsked(action)}>
              {t.actions[action.name]}
            </Button>
          ))}
          <Button variant="secondary" size="sm" onClick={() => setAsked('move')}>
            {texts.moves.move}
          </Button>
        </>
      )}
      {asked === 'move' && <MoveDialog what={{ sites }} onClose={close} onBegun={onDone} />}
      {asked !== null && asked !== 'move' && (
        <BulkDialog action={asked} sites={sites} onDone={onDone} onClose={close} />
      )}
    </>
  );
}
