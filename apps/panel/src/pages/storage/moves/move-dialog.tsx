import { Checkbox, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { storesQuery } from '../../../api/hosting.js';
import { texts } from '../../../texts/index.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { Loaded } from '../../../ui/page.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { Forecast } from './forecast.js';

const t = texts.moves;

interface MoveDialogProps {
  /** Either individual sites, or all sites of a store. */
  readonly what: { readonly sites: readonly Schemas['SiteView'][] } | { readonly all: Schemas['StoreView'] };
  /** The preselected target store. */
  readonly to?: string;
  readonly onClose: () => void;
  readonly onBegun?: () => void;
}

function titleOf(what: MoveDialogProps['what']): string {
  if ('all' in what) return t.title(t.allOf(what.all.name));
  const [first] = what.sites;
  return t.title(what.sites.length === 1 && first !== undefined ? first.title : t.sites(what.sites.length));
}

/** Moves sites to another store. The estimate for the move is shown before it starts. */
export function MoveDialog({ what, to, onClose, onBegun }: MoveDialogProps): ReactElement {
  const [chosen, setChosen] = useState(to ?? '');
  const [keepDays, setKeepDays] = useState('7');
  const [maxPause, setMaxPause] = useState('30');
  const [together, setTogether] = useState(false);
  const stores = useQuery(storesQuery);
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const present = new Set('all' in what ? [what.all.name] : what.sites.map(({ spec }) => spec.store));
  // If the sites are on several stores, any store can be the target, including one of those.
  const others = (stores.data?.items ?? []).filter(({ name }) => present.size > 1 || !present.has(name));
  const store = others.some(({ name }) => name === chosen) ? chosen : (others[0]?.name ?? '');
  const ids = 'all' in what ? [] : what.sites.filter(({ spec }) => spec.store !== store).map(({ id }) => id);
  const requestMove = (query: { dryRun?: boolean }, terms: Partial<Schemas['MoveSite']> = {}) => {
    const [id = ''] = 'all' in what ? [what.all.id] : ids;
    const one = { params: { path: { id }, query }, body: { store, ...terms } };
    if ('all' in what)
      return answerOf(api.POST('/api/v1/stores/{id}/move', { ...one, body: { ...one.body, together } }));
    // Use the site's own endpoint, which a user with a grant for only this site may call.
    if (ids.length === 1) return answerOf(api.POST('/api/v1/sites/{id}/move', one));
    return answerOf(
      api.POST('/api/v1/sites/move', { params: { query }, body: { store, sites: ids, together, ...terms } }),
    );
  };
  const plan = useQuery({
    queryKey: ['preview', 'site-move', store, together, 'all' in what ? what.all.id : ids],
    queryFn: () => requestMove({ dryRun: true }),
    enabled: store !== '',
    retry: false,
    gcTime: 0,
  });
  // An empty field must not be sent as 0, because keeping the old copy for 0 days would delete it immediately.
  const send = () =>
    requestMove(
      {},
      {
        ...(keepDays === '' ? {} : { keepDays: Number(keepDays) }),
        ...(maxPause === '' ? {} : { maxPauseSeconds: Number(maxPause) }),
      },
    );
  const hasNoTarget = stores.data !== undefined && others.length === 0;
  return (
    <FormDialog
      title={titleOf(what)}
      about={t.about}
      submit={t.submit}
      isFit={store !== '' && !plan.isError}
      isReady={plan.data !== undefined}
      send={send}
      onDone={({ operation }) => {
        trackOperation(operation);
        void queries.invalidateQueries({ queryKey: ['sites'] });
        onBegun?.();
      }}
      onClose={onClose}
    >
      {hasNoTarget ? (
        <p>
          {t.noStore} <Link to="/storage">{t.toStorage}</Link>
        </p>
      ) : (
        <>
          <Field label={t.store} pointer="/store" isRequired>
            {({ id }) => (
              <FormSelect id={id} value={store} onChange={(_event, next) => setChosen(next)}>
                {others.map(({ name }) => (
                  <FormSelectOption key={name} value={name} label={name} />
                ))}
              </FormSelect>
            )}
          </Field>
          {('all' in what || ids.length > 1) && (
            <Checkbox
              id="move-together"
              label={t.together}
              description={t.togetherHelp}
              isChecked={together}
              onChange={(_event, isChecked) => setTogether(isChecked)}
            />
          )}
          <Loaded query={plan}>{(known) => <Forecast plan={known} />}</Loaded>
          <MoreSettings>
            <TextField
              label={t.keepDays}
              help={t.keepDaysHelp}
              value={keepDays}
              onChange={setKeepDays}
              pointer="/keepDays"
              type="number"
              min={0}
            />
            <TextField
              label={t.maxPause}
              help={t.maxPauseHelp}
              value={maxPause}
              onChange={setMaxPause}
              pointer="/maxPauseSeconds"
              type="number"
              min={5}
            />
          </MoreSettings>
        </>
      )}
    </FormDialog>
  );
}
