import { SITE_UIDS } from '#libs/domain';

/**
 * Renders nftables rules that let only these users start a connection to another host. The host's own services keep
 * DNS, DHCP and NTP. Packets are rejected and not dropped, so that a page which calls an API fails instead of hanging.
 */
export const renderOutboundRules = (allowedUids: readonly number[]): string => `
  chain refuse {
    meta l4proto tcp reject with tcp reset
    reject
  }
  chain output {
    type filter hook output priority filter
    oif lo accept
    ct direction reply accept
    meta skuid ${SITE_UIDS.first}-${SITE_UIDS.last} goto refuse
    udp dport { 53, 67, 123, 547 } accept
    tcp dport { 53, 853 } accept
    meta skuid != { ${allowedUids.join(', ')} } goto refuse
  }`;
