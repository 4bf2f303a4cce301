import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { sitesQuery, storesQuery } from '../../api/hosting.js';
import { redundancyGroupsQuery, writerRolesQuery } from '../../api/redundancy.js';
import {
  smsAccountsQuery,
  smsBlockListsQuery,
  smsKeywordsQuery,
  smsLinksQuery,
  smsPairsQuery,
  smsRoutesQuery,
} from '../../api/sms.js';
import { texts } from '../../texts/index.js';

const { kinds } = texts.palette;

/** Returns the palette entries for sites, stores, SMS dispatch and high availability. */
export function useHostedEntries() {
  const navigate = useNavigate();
  const sites = (useQuery(sitesQuery()).data?.items ?? []).map(({ id, name, title, spec, status }) => ({
    id: `site ${id}`,
    kind: 'site' as const,
    title,
    detail: status.reason,
    words: [kinds.site, name, ...spec.domains, 'domain certificate quota wp-admin suspend'].join(' '),
    run: () => void navigate({ to: '/sites/$siteId', params: { siteId: id } }),
  }));
  const lists = [
    ['store', '/storage', useQuery(storesQuery)],
    ['role', '/redundancy/takeover', useQuery(writerRolesQuery)],
    ['group', '/redundancy/groups', useQuery(redundancyGroupsQuery)],
    ['account', '/sms/accounts', useQuery(smsAccountsQuery)],
    ['link', '/sms/links', useQuery(smsLinksQuery)],
    ['route', '/sms/routes', useQuery(smsRoutesQuery)],
    ['keyword', '/sms/keywords', useQuery(smsKeywordsQuery)],
    ['blockList', '/sms/block-lists', useQuery(smsBlockListsQuery)],
    ['pair', '/sms/pairs', useQuery(smsPairsQuery)],
  ] as const;
  const others = lists.flatMap(([kind, to, { data }]) =>
    (data?.items ?? []).map(({ id, name }) => ({
      id: `${kind} ${id}`,
      kind,
      title: name,
      detail: '',
      words: kinds[kind],
      run: () => void navigate({ to }),
    })),
  );
  return [...sites, ...others];
}
