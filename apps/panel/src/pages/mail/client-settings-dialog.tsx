import { Button, DescriptionList, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { useId, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { Fact } from '../../ui/fact.js';
import { SecretDialog } from '../../ui/secret/secret-dialog.js';
import { WebmailButton } from '../web-tools/tool-buttons.js';

const t = texts.mailAddresses;

interface ClientSettingsProps {
  readonly address: string;
  readonly domains: readonly Schemas['MailDomainView'][];
  /** A generated password, by its label. */
  readonly secrets?: Readonly<Record<string, string>>;
  readonly onClose: () => void;
}

/** What to enter in a mail program for one mailbox. */
export function ClientSettingsDialog({ address, domains, secrets = {}, onClose }: ClientSettingsProps): ReactElement {
  const id = useId();
  const title = t.connectTo(address);
  const settings = (
    <>
      <DescriptionList isCompact isHorizontal className="wrap">
        <Fact term={t.userName}>{address}</Fact>
        <Fact term={t.server}>{domains.find(({ name }) => address.endsWith(`@${name}`))?.status.hostName}</Fact>
        <Fact term={t.incoming}>{t.incomingPorts}</Fact>
        <Fact term={t.outgoing}>{t.outgoingPorts}</Fact>
      </DescriptionList>
      <div>
        <WebmailButton address={address} variant="secondary" />
      </div>
    </>
  );
  if (Object.keys(secrets).length > 0)
    return (
      <SecretDialog title={title} why={texts.kinds.secretWhy} secrets={secrets} onClose={onClose}>
        {settings}
      </SecretDialog>
    );
  return (
    <Modal isOpen variant="medium" onEscapePress={onClose} aria-labelledby={id}>
      <ModalHeader title={title} labelId={id} />
      <ModalBody>
        <div className="stack">{settings}</div>
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{t.close}</Button>
      </ModalFooter>
    </Modal>
  );
}
