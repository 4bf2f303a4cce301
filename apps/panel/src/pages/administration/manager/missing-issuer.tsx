import { Alert } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import type { Manager } from './manager-query.js';

const t = texts.panelCertificate;

/** Warns if the chain lacks an issuer's certificate, because some browsers then cannot reach a trusted root. */
export function MissingIssuer({ certificate }: { certificate: Manager['status']['certificate'] }): ReactElement | null {
  if (certificate.missingIssuer === null) return null;
  return (
    <Alert isInline variant="warning" title={t.missing(certificate.missingIssuer)}>
      {t.missingWhy}
    </Alert>
  );
}
