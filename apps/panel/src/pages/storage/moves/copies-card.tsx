import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite, siteToRevive } from '../../../api/hosting.js';
import { texts } from '../../../texts/index.js';
import { day } from '../../../texts/times.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { MoveDialog } from './move-dialog.js';

const t = texts.moves;

/** Lists the copies that a moved site left on its previous stores. Until they are deleted, moving back is quick. */
export function CopiesCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const { id, title, status } = site;
  const [backTo, setBackTo] = useState<string | null>(null);
  const [isReleasing, setReleasing] = useState(false);
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const blocked = status.move === null ? null : t.onItsWay;
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.copies}</CardTitle>
      <CardBody>
        <ul className="lines">
          {status.copies.map(({ store, since, until }) => (
            <li key={store}>
              <span className="grow">
                <strong>{store}</strong>{' '}
                <span className="soft">
                  {t.copy(day(since))}
                  {until !== null && `, ${t.copyUntil(day(until))}`}
                </span>
              </span>
              <ActionButton
                scope="sites:write"
                object={grantedSite(site)}
                variant="secondary"
                size="sm"
                blocked={blocked}
                onClick={() => setBackTo(store)}
              >
                {t.back}
              </ActionButton>
            </li>
          ))}
        </ul>
        <ActionButton
          scope="sites:write"
          object={siteToRevive(site)}
          variant="link"
          isDanger
          isInline
          onClick={() => setReleasing(true)}
        >
          {t.release}
        </ActionButton>
      </CardBody>
      {backTo !== null && <MoveDialog what={{ sites: [site] }} to={backTo} onClose={() => setBackTo(null)} />}
      {isReleasing && (
        <ConfirmDialog
          isDanger
          title={t.releaseTitle(title)}
          about={t.releaseWhy}
          submit={t.release}
          send={() => answerOf(api.POST('/api/v1/sites/{id}/move/release', { params: { path: { id } } }))}
          onDone={({ operation }) => {
            trackOperation(operation);
            void queries.invalidateQueries({ queryKey: ['sites'] });
          }}
          onClose={() => setReleasing(false)}
        />
      )}
    </Card>
  );
}
