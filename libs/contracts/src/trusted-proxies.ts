import { z } from 'zod';
import { directoryName } from './storage.js';
import { ip } from './values.js';

/** A port either always or never expects the PROXY protocol. Both are privileged, so that no site can take them. */
export const PROXY_PROTOCOL_PORTS = { http: 81, https: 444 } as const;
export const TRUSTED_PROXIES_MAX = 20;

/** nginx ignores headers with other characters in their names. */
export const proxyHeaderName = z.string().regex(/^[A-Za-z][A-Za-z\d-]{0,62}$/, 'is not the name of a header');

/** A proxy whose word about a visitor's address and scheme is believed. */
export const servedProxy = z.object({
  networks: z.array(z.union([z.cidrv4(), z.cidrv6()])).max(10_000),
  /** The cluster's own addresses within `networks`. Sites can connect from them, so they are not trusted. */
  excludedAddresses: z.array(ip).max(10_000),
  /** Null if the proxy uses the PROXY protocol. Without a header for the scheme, that of the connection counts. */
  headers: z.object({ address: proxyHeaderName, scheme: proxyHeaderName.nullable() }).nullable(),
  /** The users of the sites that trust the proxy. Null means all sites. */
  users: z.array(directoryName).max(10_000).nullable(),
});
export type ServedProxy = z.infer<typeof servedProxy>;
