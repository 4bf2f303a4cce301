import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';

export type Resource = Schemas['SummaryResourceView'];

export const RESOURCE_PAGES = {
  store: '/storage',
  'database-service': '/database-services',
  'mail-service': '/mail/service',
  'dns-service': '/dns/name-servers',
  sms: '/sms/overview',
} as const satisfies Record<Resource['kind'], string>;

/** A cluster can have several stores and database services, but only one of each other kind. */
export const holdsData = ({ kind }: Resource): boolean => kind === 'store' || kind === 'database-service';

export const titleOfResource = (resource: Resource): string =>
  `${texts.dashboard.resources[resource.kind]}${holdsData(resource) ? ` ${resource.name}` : ''}`;
