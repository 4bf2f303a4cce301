import { Banner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link, useMatchRoute } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { backupDestinationQuery } from '../api/backups.js';
import { useMay } from '../api/session.js';
import { texts } from '../texts/index.js';

const t = texts.backups.kit;

/** Asks admins on every page to download the recovery kit, until one of them has the current one. */
export function KitBanner(): ReactElement | null {
  const mayDownload = useMay('backups:write');
  const isOnPage = useMatchRoute()({ to: '/backups' }) !== false;
  const { data } = useQuery({ ...backupDestinationQuery, enabled: mayDownload, refetchInterval: 60_000 });
  if (!mayDownload || data?.isEnabled !== true || data.kitDownloadedAt !== null) return null;
  return (
    <Banner status="warning" screenReaderText={t.title}>
      <div className="banner-line">
        {t.banner}
        {!isOnPage && (
          <Link to="/backups" className="banner-link">
            {t.download}
          </Link>
        )}
      </div>
    </Banner>
  );
}
