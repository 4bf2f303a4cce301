import {
  Button,
  ClipboardCopy,
  DescriptionList,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
} from '@patternfly/react-core';
import { useId, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { Fact } from '../../../ui/fact.js';
import { HostKeyFacts } from './host-key-facts.js';

const t = texts.uploads;

interface ConnectDialogProps {
  readonly account: Schemas['UploadAccountView'];
  readonly onClose: () => void;
}

/** Shows what to enter in an SFTP or FTPS client. */
export function ConnectDialog({ account: { site, status }, onClose }: ConnectDialogProps): ReactElement {
  const id = useId();
  const { login, address, port, hostKeys, certificateFingerprint } = status;
  return (
    <Modal isOpen variant="medium" onClose={onClose} aria-labelledby={id}>
      <ModalHeader title={t.connectAs(login)} labelId={id} />
      <ModalBody>
        <div className="stack">
          <ClipboardCopy
            isReadOnly
            isCode
            hoverTip={texts.secret.copy}
            clickTip={texts.secret.copied}
            textAriaLabel={t.command}
          >
            {`sftp -P ${port} ${login}@${address.includes(':') ? `[${address}]` : address}`}
          </ClipboardCopy>
          <DescriptionList isCompact isHorizontal isFluid>
            <Fact term={t.host}>
              {address} <span className="soft">{t.anyName}</span>
            </Fact>
            <Fact term={t.port}>{port}</Fact>
            <Fact term={t.login}>{login}</Fact>
            <Fact term={t.directory}>/{site}</Fact>
            {certificateFingerprint !== null && <Fact term={t.ftps}>{t.ftpsHow}</Fact>}
          </DescriptionList>
          <p className="soft">{t.compare}</p>
          <DescriptionList isCompact>
            <HostKeyFacts hostKeys={hostKeys} />
            {certificateFingerprint !== null && (
              <Fact term={t.certificate}>
                <code className="fingerprint">{certificateFingerprint}</code>
              </Fact>
            )}
          </DescriptionList>
        </div>
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{t.close}</Button>
      </ModalFooter>
    </Modal>
  );
}
