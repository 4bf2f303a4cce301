import type { DnsSection } from '#libs/contracts';

/** Returns the section with each signing key, and the secret for transfers, replaced by the result of `change`. */
export const inDns = ({ zones, transfers, ...rest }: DnsSection, change: (secret: string) => string): DnsSection => ({
  ...rest,
  zones: zones.map((zone) =>
    zone.signingKeyPem === null ? zone : { ...zone, signingKeyPem: change(zone.signingKeyPem) },
  ),
  transfers: transfers && { ...transfers, secret: change(transfers.secret) },
});
