import { Alert } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';

const t = texts.sitePage;

export function ProveDomainDialog({ site, onClose }: { site: Schemas['SiteView']; onClose: () => void }): ReactElement {
  const { unprovenDomains, domainProof } = site.status;
  const [domain, setDomain] = useState(unprovenDomains[0] ?? '');
  const trackOperation = useTrackOperation();
  const request = { params: { path: { id: site.id } }, body: { domain } };
  return (
    <FormDialog
      title={t.proveTitle}
      about={<span className="wrap">{t.proveWhy(domain.replace('*.', ''), domainProof)}</span>}
      submit={t.proveSubmit}
      send={() => answerOf(api.POST('/api/v1/sites/{id}/prove-domain', request))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Choice
        label={t.domain}
        pointer="/domain"
        value={domain}
        onChange={setDomain}
        options={unprovenDomains.map((one) => [one, one] as const)}
      />
    </FormDialog>
  );
}

export function ReleaseDomain(): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ActionButton scope="sites:write" variant="secondary" onClick={() => setOpen(true)}>
        {t.release}
      </ActionButton>
      {isOpen && <ReleaseDialog onClose={() => setOpen(false)} />}
    </>
  );
}

/** Lists the affected names first, because they can belong to many sites. */
function ReleaseDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [domain, setDomain] = useState('');
  const [listed, setListed] = useState<{ domain: string; names: string } | null>(null);
  const trackOperation = useTrackOperation();
  const dryRun = listed?.domain !== domain;
  return (
    <FormDialog
      title={t.releaseTitle}
      about={t.releaseWhy}
      submit={dryRun ? t.releaseCheck : t.releaseSubmit}
      isDanger={!dryRun}
      isFit={domain.trim() !== ''}
      staysOpen={dryRun}
      send={() =>
        answerOf(api.POST('/api/v1/sites/release-domain', { params: { query: { dryRun } }, body: { domain } }))
      }
      onDone={({ operation, hint }) => (dryRun ? setListed({ domain, names: hint ?? '' }) : trackOperation(operation))}
      onClose={onClose}
    >
      <TextField label={t.domain} pointer="/domain" value={domain} onChange={setDomain} isRequired autoFocus />
      {listed?.domain === domain && <Alert variant="warning" isInline component="p" title={listed.names} />}
    </FormDialog>
  );
}
