import { Button } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { RestorePlan } from './restore-plan.js';

const t = texts.siteBackups;

/** Gives a site back what its last restore replaced. */
export function UndoRestore({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const [isAsking, setIsAsking] = useState(false);
  const trackOperation = useTrackOperation();
  const undo = (dryRun: boolean) =>
    answerOf(api.POST('/api/v1/sites/{id}/backups/undo', { params: { path: { id: site.id }, query: { dryRun } } }));
  return (
    <div>
      <Button variant="secondary" onClick={() => setIsAsking(true)}>
        {t.undoLast}
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={t.undoTitle(site.name)}
          about={t.undoWhy}
          submit={t.undo}
          isDanger
          send={() => undo(false)}
          onDone={({ operation }) => trackOperation(operation)}
          onClose={() => setIsAsking(false)}
        >
          <RestorePlan request={[site.id]} dryRun={() => undo(true)} />
        </ConfirmDialog>
      )}
    </div>
  );
}
