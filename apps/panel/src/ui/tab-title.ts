import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { alarmsQuery, clusterQuery, healthQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';
import { isOutage } from './alarm-pages.js';

/** The head of the page keeps these fresh. */
const AS_KNOWN = { refetchInterval: false, refetchOnMount: false } as const;

/** Names the browser's tab, so that ten of them can be told apart: trouble, page, cluster. */
export function useTabTitle(page: string): void {
  const cluster = useQuery({ ...clusterQuery, refetchOnMount: false }).data?.name ?? texts.product;
  const services = useQuery({ ...healthQuery, ...AS_KNOWN }).data?.virtualServices.down ?? 0;
  const others = useQuery({ ...alarmsQuery, ...AS_KNOWN }).data?.items.filter(isOutage).length ?? 0;
  const down = services + others;
  const title = [...(down > 0 ? [texts.shell.down(down)] : []), page, cluster].join(' – ');
  useEffect(() => {
    document.title = title;
  }, [title]);
}
