import { Button, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useId, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { useMay } from '../../api/session.js';
import { type WebTool, webToolsQuery } from '../../api/web-tools.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';

const t = texts.webTools;
const SETTINGS_PAGES = { adminer: '/databases', webmail: '/mail/service' } as const;

/** Returns a click handler that opens a tool in a new tab, and a dialog that says why it could not. */
function useToolTab(tool: WebTool, fetchUrl: () => Promise<string>): { open: () => void; dialog: ReactElement | null } {
  const id = useId();
  const maySetUp = useMay('cluster:write');
  const known = useQuery(webToolsQuery).data?.[tool];
  const { mutate, error, reset } = useMutation<string, Error, Window | null>({
    mutationFn: fetchUrl,
    onSuccess: (url, tab) => (tab ?? openEmptyTab() ?? window).location.assign(url),
    onError: (_error, tab) => tab?.close(),
  });
  return {
    // Browsers may block a tab that is opened after the click has ended.
    open: () => mutate(known?.obstacle ? null : openEmptyTab()),
    dialog: error && (
      <Modal isOpen variant="small" onEscapePress={reset} aria-labelledby={id}>
        <ModalHeader title={t[tool].notOpened} labelId={id} />
        <ModalBody>{error.message}</ModalBody>
        <ModalFooter>
          <div className="try-now">
            <Button onClick={reset}>{t.close}</Button>
            {maySetUp && <Link to={SETTINGS_PAGES[tool]}>{t.toSettings}</Link>}
          </div>
        </ModalFooter>
      </Modal>
    ),
  };
}

function openEmptyTab(): Window | null {
  const tab = window.open();
  // The tool must not be able to navigate the panel's tab.
  if (tab !== null) tab.opener = null;
  return tab;
}

interface OpenDatabaseProps {
  readonly siteId: string;
  readonly database: { readonly id: string; readonly name: string };
}

export function OpenDatabaseButton({ siteId, database: { id, name } }: OpenDatabaseProps): ReactElement {
  const { open, dialog } = useToolTab('adminer', async () => {
    const link = await answerOf(api.POST('/api/v1/databases/{id}/link', { params: { path: { id } } }));
    return link.url;
  });
  return (
    <>
      <ActionButton
        scope="sites:write"
        object={{ resource: 'site', id: siteId }}
        variant="link"
        size="sm"
        aria-label={t.openDatabaseNamed(name)}
        onClick={open}
      >
        {t.openDatabase}
      </ActionButton>
      {dialog}
    </>
  );
}

export function WebmailButton({
  address,
  variant = 'link',
}: {
  address: string;
  variant?: 'link' | 'secondary';
}): ReactElement {
  const { open, dialog } = useToolTab('webmail', async () => {
    const { url, obstacle } = (await answerOf(api.GET('/api/v1/web-tools'))).webmail;
    if (obstacle !== null) throw new Error(obstacle);
    return `${url}?_user=${encodeURIComponent(address)}`;
  });
  return (
    <>
      <Button variant={variant} size="sm" aria-label={t.webmailOf(address)} onClick={open}>
        {t.webmail.title}
      </Button>
      {dialog}
    </>
  );
}
