import type { Schemas } from '#libs/api-client/browser';

const PAGES = [
  ['certificate-authority', '/certificate-authorities'],
  ['service-https', '/service-domains'],
  ['address-provider', '/address-providers'],
  ['proxy-list', '/trusted-proxies'],
  ['store-', '/storage'],
  ['site-', '/sites'],
  ['mail-', '/mail/service'],
  ['name-server', '/dns/name-servers'],
  ['dns-', '/dns/name-servers'],
  ['database-quota', '/databases'],
  ['database-', '/database-services'],
  ['sms-', '/sms/overview'],
  ['role-', '/redundancy/takeover'],
  ['standby-data', '/redundancy/groups'],
  ['standby-', '/redundancy/takeover'],
  ['heartbeat-', '/redundancy/heartbeats'],
  ['ha-', '/redundancy/two-servers'],
  ['rolling-', '/rolling'],
] as const;

export type AlarmPage = (typeof PAGES)[number][1];

/** Returns the page on which a storage, site, SMS or high availability alarm can be resolved. */
export const pageOfAlarm = (code: Schemas['AlarmCode']): AlarmPage | undefined =>
  PAGES.find(([prefix]) => code.startsWith(prefix))?.[1];
