import { Banner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { AS_KNOWN, healthQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';

/** A rehearsal has the name and the logins of the original cluster, so every page says which of the two it shows. */
export function RehearsalBanner(): ReactElement | null {
  const { data } = useQuery({ ...healthQuery, ...AS_KNOWN });
  if (data?.isRehearsal !== true) return null;
  return (
    <Banner color="purple" isSticky>
      <div className="banner-line">{texts.rehearsal}</div>
    </Banner>
  );
}
