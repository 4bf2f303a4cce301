import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';
import type { NamedObject } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { kindQuery } from '../api/kinds.js';
import { texts } from '../texts/index.js';
import { Loaded, Nothing } from '../ui/page.js';

const t = texts.clusterPages;

const SERVICES = {
  'database-service': { to: '/database-services', why: texts.databaseServices.emptyWhy },
  'dns-service': { to: '/dns/name-servers', why: texts.dns.noService },
  'mail-service': { to: '/mail/service', why: texts.mail.noService },
} as const;

interface WithServiceProps {
  readonly type: keyof typeof SERVICES;
  readonly children: (serviceId: string) => ReactNode;
}

/** Shows content that needs one of the cluster's services, or else a link to the page that sets the service up. */
export function WithService({ type, children }: WithServiceProps): ReactElement {
  const kind = kindOf(type);
  return (
    <Loaded query={useQuery(kindQuery<NamedObject>(kind))}>
      {({ items: [service] }) =>
        service === undefined ? (
          <Nothing title={t.empty(kind.noun)}>
            <p>{SERVICES[type].why}</p>
            <Link to={SERVICES[type].to}>{t.setUp(kind.noun)}</Link>
          </Nothing>
        ) : (
          children(service.id)
        )
      }
    </Loaded>
  );
}
