import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { storesQuery } from '../../api/hosting.js';
import { kindQuery } from '../../api/kinds.js';
import { addressesQuery, nodesQuery } from '../../api/machines.js';
import { useMay } from '../../api/session.js';
import { texts } from '../../texts/index.js';

const PAGES = {
  appServer: '/nodes',
  store: '/storage',
  address: '/addresses',
  database: '/database-services',
  mail: '/mail/service',
  authority: '/certificate-authorities',
} as const;

type Prerequisite = keyof typeof PAGES;

const lacks = <Item,>(list: { data: { items: Item[] } | undefined }, fits: (item: Item) => boolean = () => true) =>
  list.data?.items.some(fits) === false;

/** Finds out what the cluster lacks for a site. What is not known yet does not count as missing. */
export function useMissing(isEnabled: boolean, only?: Prerequisite): Record<Prerequisite, boolean> {
  const asks = (what: Prerequisite): boolean => isEnabled && (only ?? what) === what;
  const authorities = kindQuery<Schemas['CertificateAuthorityView']>(kindOf('certificate-authority'));
  return {
    appServer: lacks(useQuery({ ...nodesQuery, enabled: asks('appServer') }), ({ spec }) =>
      spec.roles.includes('app-server'),
    ),
    store: lacks(useQuery({ ...storesQuery, enabled: asks('store') })),
    address: lacks(
      useQuery({ ...addressesQuery, enabled: asks('address') }),
      ({ spec }) => spec.purpose === 'virtual-ip',
    ),
    database: lacks(useQuery({ ...kindQuery(kindOf('database-service')), enabled: asks('database') })),
    mail: lacks(useQuery({ ...kindQuery(kindOf('mail-service')), enabled: asks('mail') })),
    authority: lacks(useQuery({ ...authorities, enabled: asks('authority') }), ({ spec }) => spec.enabled),
  };
}

/** Names what is missing. The link opens another tab, so that the form keeps its input. */
export function Missing({ what }: { what: Prerequisite }): ReactElement {
  const { problem, link } = texts.prerequisites[what];
  return (
    <Alert isInline isPlain component="p" variant="warning" title={problem}>
      <Link to={PAGES[what]} target="_blank">
        {link}
      </Link>{' '}
      <span className="soft">{texts.prerequisites.newTab}</span>
    </Alert>
  );
}

/** Warns an operator if the cluster lacks what a tab of a site needs. */
export function WarnIfMissing({ what }: { what: Prerequisite }): ReactElement | null {
  return useMissing(useMay('sites:write'), what)[what] ? <Missing what={what} /> : null;
}
