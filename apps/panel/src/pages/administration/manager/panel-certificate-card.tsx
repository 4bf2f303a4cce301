import { Alert, Card, CardBody, CardTitle, DescriptionList, Flex } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { texts } from '../../../texts/index.js';
import { day } from '../../../texts/times.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Fact } from '../../../ui/fact.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { CertificateDialog } from './certificate-dialog.js';
import { coveredBy, isAddress } from './covered-by.js';
import { managerQuery, type Manager } from './manager-query.js';
import { MissingIssuer } from './missing-issuer.js';

const t = texts.panelCertificate;
type Certificate = Manager['status']['certificate'];

/** Shows the certificate that the panel presents to browsers, with buttons to replace or remove it. */
export function PanelCertificateCard({ manager }: { manager: Manager }): ReactElement {
  const { certificate } = manager.status;
  const isUploaded = certificate.source === 'uploaded';
  const isClusters = certificate.source === 'cluster';
  const queries = useQueryClient();
  const { notify } = useToasts();
  const [isOpen, setOpen] = useState(false);
  const drop = useMutation({
    mutationFn: () => answerOf(api.DELETE('/api/v1/manager/certificate', { params: { header: ifMatch(manager) } })),
    onSuccess: (saved) => {
      queries.setQueryData(managerQuery.queryKey, saved);
      notify(t.dropped);
    },
  });
  return (
    <Card>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack">
          <DescriptionList isHorizontal isCompact>
            <Fact term={t.source}>
              {t.sources[certificate.source]}
              {isClusters && <div className="soft">{t.clusterWhy}</div>}
            </Fact>
            {!isClusters && <Fact term={t.names}>{certificate.names.join(', ')}</Fact>}
            <Fact term={t.issuer}>{certificate.issuer}</Fact>
            <Fact term={t.life}>{texts.manager.lasts(day(certificate.notBefore), day(certificate.notAfter))}</Fact>
          </DescriptionList>
          {!isClusters && <NameMismatchNotice certificate={certificate} />}
          <MissingIssuer certificate={certificate} />
          {drop.error !== null && <ProblemCard error={drop.error} />}
          <Flex>
            <ActionButton scope="cluster:write" variant="secondary" onClick={() => setOpen(true)}>
              {isUploaded ? t.replace : t.upload}
            </ActionButton>
            {isUploaded && (
              <ActionButton
                scope="cluster:write"
                variant="link"
                isLoading={drop.isPending}
                onClick={() => drop.mutate()}
              >
                {t.drop}
              </ActionButton>
            )}
          </Flex>
        </div>
      </CardBody>
      {isOpen && <CertificateDialog manager={manager} onClose={() => setOpen(false)} />}
    </Card>
  );
}

/**
 * Explains that the uploaded certificate is not used for the current URL, and links to the names that it covers.
 * Browsers send no server name (SNI) when they connect to an IP address.
 */
function NameMismatchNotice({ certificate: { names } }: { certificate: Certificate }): ReactElement | null {
  const { hostname, port, protocol } = window.location;
  if (coveredBy(names, hostname)) return null;
  const known = names.filter((name) => !name.startsWith('*'));
  return (
    <Alert isInline variant="info" title={isAddress(hostname) ? t.byAddress : t.otherName(hostname)}>
      <p>{t.openInstead}</p>
      {(known.length > 0 ? known : names).map((name) => {
        const url = `https://${name}${protocol === 'https:' && port !== '' ? `:${port}` : ''}`;
        return (
          <p key={name} className="wrap">
            {name.startsWith('*') ? <code>{url}</code> : <a href={url}>{url}</a>}
          </p>
        );
      })}
    </Alert>
  );
}
