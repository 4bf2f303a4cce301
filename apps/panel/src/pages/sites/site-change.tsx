import { Checkbox } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { PemField } from '../../ui/dialogs/pem-field.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { CompareDialog } from '../site-imports/compare/compare-dialog.js';
import { ImportDialog } from '../site-imports/import-dialog.js';
import { MoveDialog } from '../storage/moves/move-dialog.js';
import { SiteDialog } from './site-dialog.js';

type Site = Schemas['SiteView'];
const t = texts.sites;

export type SiteChange =
  | 'edit'
  | 'import'
  | 'compare'
  | 'move'
  | 'certificate'
  | 'suspend'
  | 'resume'
  | 'remove'
  | 'restore'
  | 'purge';

interface SiteChangeProps {
  readonly what: SiteChange;
  readonly site: Site;
  readonly onClose: () => void;
}

function useDone(): (answer: { readonly operation: Schemas['OperationView'] | null }) => void {
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  return ({ operation }) => {
    trackOperation(operation);
    void queries.invalidateQueries({ queryKey: ['sites'] });
  };
}

const paramsOf = ({ id, revision }: Site) => ({ path: { id }, header: ifMatch({ revision }) });

function CertificateDialog({ site, onClose }: { site: Site; onClose: () => void }): ReactElement {
  const { certificate } = site.spec;
  const [chain, setChain] = useState(certificate?.chain ?? '');
  const [key, setKey] = useState('');
  const [redirect, setRedirect] = useState(certificate?.redirect ?? true);
  const onDone = useDone();
  const wanted = chain.trim() === '' ? null : { chain, redirect, ...(key.trim() === '' ? {} : { key }) };
  const { dialog, patchOf } = useTwoEditors(site, { spec: { certificate: wanted } });
  return (
    <FormDialog
      {...dialog}
      title={t.uploadTitle(site.title)}
      submit={t.save}
      send={(attempt) => answerOf(api.PATCH('/api/v1/sites/{id}', { ...patchOf(attempt) }))}
      onDone={onDone}
      onClose={onClose}
    >
      <PemField
        label={t.chain}
        help={t.chainHelp}
        pointer="/spec/certificate/chain"
        value={chain}
        onChange={setChain}
      />
      <PemField label={t.key} help={t.keyHelp} pointer="/spec/certificate/key" value={key} onChange={setKey} />
      <Checkbox
        id="site-redirect"
        label={t.redirect}
        isChecked={redirect}
        onChange={(_event, checked) => setRedirect(checked)}
      />
    </FormDialog>
  );
}

/** Shows the form or confirmation dialog for one action on a site. */
export function SiteChangeDialog({ what, site, onClose }: SiteChangeProps): ReactElement {
  const onDone = useDone();
  const { id, name, title } = site;
  const params = paramsOf(site);
  const common = { onDone, onClose };
  const setState = (state: 'active' | 'suspended') => () =>
    answerOf(api.PATCH('/api/v1/sites/{id}', { params, body: { spec: { state } } }));
  switch (what) {
    case 'edit':
      return <SiteDialog site={site} onClose={onClose} />;
    case 'import':
      return <ImportDialog site={site} onClose={onClose} />;
    case 'compare':
      return <CompareDialog site={site} onClose={onClose} />;
    case 'move':
      return <MoveDialog what={{ sites: [site] }} onClose={onClose} />;
    case 'certificate':
      return <CertificateDialog site={site} onClose={onClose} />;
    case 'suspend':
      return (
        <ConfirmDialog
          {...common}
          title={t.suspendTitle(title)}
          about={t.suspendWhy}
          submit={t.suspend}
          send={setState('suspended')}
        />
      );
    case 'resume':
      return (
        <ConfirmDialog
          {...common}
          title={`${t.resume}: ${title}`}
          about={t.resumeWhy}
          submit={t.resume}
          send={setState('active')}
        />
      );
    case 'remove':
      return (
        <ConfirmDialog
          {...common}
          isDanger
          title={t.removeTitle(title)}
          about={t.removeWhy}
          submit={t.remove}
          typeName={name}
          send={() => answerOf(api.DELETE('/api/v1/sites/{id}', { params }))}
        />
      );
    case 'restore':
      return (
        <ConfirmDialog
          {...common}
          title={`${t.restore}: ${title}`}
          about={t.restoreWhy}
          submit={t.restore}
          send={() => answerOf(api.POST('/api/v1/sites/{id}/restore', { params: { path: { id } } }))}
        />
      );
    case 'purge':
      return (
        <ConfirmDialog
          {...common}
          isDanger
          title={t.purgeTitle(title)}
          about={t.purgeWhy}
          submit={t.purge}
          typeName={name}
          send={() =>
            answerOf(api.POST('/api/v1/sites/{id}/purge', { params: { path: { id } }, body: { confirm: name } }))
          }
        />
      );
  }
}
