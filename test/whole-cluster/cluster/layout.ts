/** Two servers that do everything, and a witness: the fewest nodes that survive the loss of any one without a person. */
export const SERVERS = [
  { name: 'server-1', address: '10.77.0.11' },
  { name: 'server-2', address: '10.77.0.12' },
] as const;
export const WITNESS = { name: 'witness', address: '10.77.0.13' } as const;
export const REPLACEMENT = { name: 'server-3', address: '10.77.0.14' } as const;
/** The machines and addresses after all of the above are lost. */
export const RECOVERY = {
  rehearsal: { name: 'rehearsal', address: '10.77.0.20' },
  first: { name: 'new-1', address: '10.77.0.21' },
  second: { name: 'new-2', address: '10.77.0.22' },
  witness: { name: 'new-witness', address: '10.77.0.23' },
  virtualIp: '10.77.0.81',
  mailAddress: '10.77.0.9',
} as const;

export const VIRTUAL_IP = '10.77.0.80';
export const WEB_SERVICE = `web-${VIRTUAL_IP.replaceAll('.', '-')}`;
/** The site's visitors come from these addresses, which are all local to the test's network namespace. */
export const VISITOR_NETWORK = '10.77.0.128/25';
export const VISITOR_ADDRESSES = Array.from({ length: 127 }, (_, index) => `10.77.0.${128 + index}`);
/** The addresses of the writer roles, by the roles' names. */
export const ROLE_ADDRESSES = {
  manager: '10.77.0.5',
  'store-main': '10.77.0.6',
  'database-main': '10.77.0.7',
  'mail-main': '10.77.0.8',
} as const;

export const SITE = { name: 'shop', domain: 'shop.example', databasePassword: 'a-password-for-the-lab' } as const;
export const MAILBOX = {
  server: ROLE_ADDRESSES['mail-main'],
  address: `info@${SITE.domain}`,
  password: 'a-password-for-the-lab',
} as const;
export const SMS = { account: 'shop', password: 'secret-8', providerPort: 2775 } as const;

/** Longer than the defaults, because each server has a single CPU and slow system calls. */
export const OUTAGE_TOLERANCE_SECONDS = 30;
export const VRRP_ADVERT_MS = 1000;

/** The release from which the trial `release-upgrade` starts. */
export const FORMER_RELEASE = '0.4';

/** The outage tolerance of a new cluster, which the light cluster keeps. */
export const DEFAULT_TOLERANCE_SECONDS = 5;
