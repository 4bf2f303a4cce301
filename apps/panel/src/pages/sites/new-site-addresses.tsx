import { DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { siteQuery } from '../../api/hosting.js';
import { texts } from '../../texts/index.js';
import { Fact } from '../../ui/fact.js';
import { buildSiteUrl } from './site-facts.js';

const t = texts.newSiteAddresses;

/** Says where the logins of a new site are used. */
export function NewSiteAddresses({
  siteId,
  hasWordpress,
}: {
  siteId: string;
  hasWordpress: boolean;
}): ReactElement | null {
  const site = useQuery(siteQuery(siteId)).data;
  const upload = useQuery({
    queryKey: ['upload-account', 'first', siteId],
    queryFn: () => answerOf(api.GET('/api/v1/upload-accounts', { params: { query: { site: siteId, limit: 1 } } })),
  }).data?.items[0]?.status;
  if (site === undefined) return null;
  const adminUrl = `${buildSiteUrl(site)}wp-admin/`;
  return (
    <DescriptionList isCompact isHorizontal isFluid className="wrap">
      {hasWordpress && (
        <Fact term={t.wordpress}>
          <a href={adminUrl} target="_blank" rel="noreferrer">
            {adminUrl}
          </a>
        </Fact>
      )}
      {upload !== undefined && (
        <>
          <Fact term={t.sftpHost}>{upload.address}</Fact>
          <Fact term={texts.uploads.port}>{upload.port}</Fact>
        </>
      )}
      <Fact term={t.dns}>{t.point(site.title, site.status.publicAddresses)}</Fact>
    </DescriptionList>
  );
}
