import { Alert } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { useDirectorSettings } from './use-director-settings.js';

const t = texts.services.balancing;

/** The button that stops or starts the balancing of all services. */
export function BalancingSwitch(): ReactElement | null {
  const { data } = useDirectorSettings(null);
  const [asked, setAsked] = useState<'start' | 'stop' | null>(null);
  const queries = useQueryClient();
  const trackOperation = useTrackOperation();
  if (data === undefined) return null;
  const offered = data.spec.isBalancingStopped === true ? 'start' : 'stop';
  const params = { header: ifMatch(data), query: { confirmBlastRadius: true } };
  const body = { spec: { isBalancingStopped: asked === 'stop' } };
  return (
    <>
      <ActionButton
        scope="services:write"
        variant="secondary"
        isDanger={offered === 'stop'}
        onClick={() => setAsked(offered)}
      >
        {t[offered].action}
      </ActionButton>
      {asked !== null && (
        <ConfirmDialog
          title={t[asked].title}
          about={t[asked].about}
          submit={t[asked].action}
          {...(asked === 'stop' ? { isDanger: true, typeName: t.stop.word } : {})}
          send={() =>
            answerOf(api.PATCH('/api/v1/director-settings', { params, body })).finally(() =>
              queries.invalidateQueries({ queryKey: ['director-settings'] }),
            )
          }
          onDone={({ operation }) => trackOperation(operation)}
          onClose={() => setAsked(null)}
        />
      )}
    </>
  );
}

export function BalancingNotice(): ReactElement | null {
  if (useDirectorSettings(null).data?.spec.isBalancingStopped !== true) return null;
  return <Alert isInline variant="danger" component="p" className="above" title={t.stopped} />;
}
