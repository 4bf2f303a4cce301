import { DNS_HEALTH, DNS_TTL_MAX_SECONDS, type DnsSection } from '#libs/contracts';
import { SECONDARY_EXPIRY_SECONDS } from './whole-zone.js';
import { renderZoneFile } from './zone-file.js';

export interface KnotSettings {
  /** Has the directories `zones`, which Knot only reads, and `data`, which belongs to Knot. */
  readonly directory: string;
  /** Each as `ADDRESS@PORT`. Knot answers from the address that was asked, so wildcard addresses suit direct routing. */
  readonly listen: readonly string[];
  /** False makes the health checks of the directors fail, while all zones are still served. */
  readonly isReady: boolean;
}

const DAY_SECONDS = 86_400;
/**
 * Signatures are renewed when they have this long left. If the cluster fails just before that, they must last until a
 * secondary gives up the zone, and then until resolvers have dropped its last answers.
 */
const SIGNATURE_RESERVE_SECONDS = SECONDARY_EXPIRY_SECONDS + DNS_TTL_MAX_SECONDS + 2 * DAY_SECONDS;
const RENEWAL_INTERVAL_SECONDS = 7 * DAY_SECONDS;

export const HEALTH_ZONE_FILE = renderZoneFile(DNS_HEALTH.name, [
  { name: '@', type: 'SOA', ttl: 0, value: '. . 1 3600 600 1209600 0' },
  { name: '@', type: 'NS', ttl: 0, value: 'localhost.' },
  { name: '@', type: 'TXT', ttl: 0, value: DNS_HEALTH.text },
]);

/** Renders the whole configuration of Knot DNS. */
export function renderKnot({ zones, transfers }: DnsSection, { directory, listen, isReady }: KnotSettings): string {
  const secondaryIds = (transfers?.secondaries ?? []).map((_secondary, index) => `secondary-${index}`);
  const transferring = transfers === null ? '' : `\n    acl: secondaries\n    notify: [${secondaryIds.join(', ')}]`;
  // The serial of a signed zone also rises when its signatures are renewed. As a time, it stays in order with ours.
  const renderTemplate = (id: string, more: string): string => `  - id: ${id}
    storage: "${directory}/zones"
    file: "%s.zone"
    zonefile-load: whole
    zonefile-sync: -1
    journal-content: none
    serial-policy: unixtime${more}`;
  const entries = [
    ...(isReady ? [[DNS_HEALTH.name, 'default']] : []),
    ...zones.map(({ domain, signingKeyPem }) => [domain, signingKeyPem === null ? 'unsigned' : 'signed']),
  ];
  return `# Written by directorate-agent; what is changed here is overwritten.
server:
  user: knot:knot
  rundir: "${directory}/data"
  listen: [${listen.map((one) => `"${one}"`).join(', ')}]
  version: ""
  identity: ""
log:
  - target: stderr
    any: warning
database:
  storage: "${directory}/data"
${transfers === null ? '' : renderTransfers(transfers)}policy:
  - id: shared-key
    manual: on
    single-type-signing: on
    algorithm: ecdsap256sha256
    rrsig-lifetime: ${SIGNATURE_RESERVE_SECONDS + RENEWAL_INTERVAL_SECONDS}
    rrsig-refresh: ${SIGNATURE_RESERVE_SECONDS}
template:
${renderTemplate('default', '')}
${renderTemplate('unsigned', transferring)}
${renderTemplate('signed', `${transferring}\n    dnssec-signing: on\n    dnssec-policy: shared-key`)}
zone:
${entries.map(([domain = '', template = '']) => `  - domain: "${domain}"\n    template: ${template}\n`).join('')}`;
}

function renderTransfers({ secondaries, keyName, secret }: NonNullable<DnsSection['transfers']>): string {
  const remotes = secondaries.map(
    ({ address, port }, index) =>
      `  - id: secondary-${index}\n    address: "${address}@${port}"\n    key: "${keyName}"\n`,
  );
  return `key:
  - id: "${keyName}"
    algorithm: hmac-sha256
    secret: "${secret}"
remote:
${remotes.join('')}acl:
  - id: secondaries
    address: [${secondaries.map(({ address }) => `"${address}"`).join(', ')}]
    key: "${keyName}"
    action: transfer
`;
}
