import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { AS_KNOWN, clusterQuery, healthQuery } from '../api/machines.js';
import { useIsCustomer } from '../api/session.js';
import { texts } from '../texts/index.js';

/**
 * Sets the browser tab's title to the outage count, the page and the cluster name, so that many open tabs stay
 * distinguishable.
 */
export function useTabTitle(page: string): void {
  const enabled = !useIsCustomer();
  const cluster = useQuery({ ...clusterQuery, refetchOnMount: false, enabled }).data?.name ?? texts.product;
  const health = useQuery({ ...healthQuery, enabled, ...AS_KNOWN }).data;
  const down = health === undefined ? 0 : health.virtualServices.down + health.outages;
  const title = [...(down > 0 ? [texts.shell.down(down)] : []), page, cluster].join(' – ');
  useEffect(() => {
    document.title = title;
  }, [title]);
}
