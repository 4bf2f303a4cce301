import { z } from 'zod';
import { id, ip, line, port } from './values.js';

export const DNS_PORT = 53;
export const DNS_RECORDS_PER_ZONE = 1000;
export const DNS_VALUE_MAX_LENGTH = 8192;
export const DNS_TTL_MAX_SECONDS = 604_800;
export const DNS_SECONDARIES_MAX = 20;
export const FAILED_ZONES_REPORTED = 100;

/** Agents read these types from release 0.4 on. */
/** The types of the records that the owner of a zone can add. */
export const DNS_RECORD_TYPES = ['A', 'AAAA', 'CNAME', 'MX', 'TXT', 'SRV', 'CAA', 'NS', 'PTR', 'DS', 'SSHFP', 'TLSA', 'NAPTR', 'HTTPS', 'SVCB', 'LOC', 'HINFO'] as const; // prettier-ignore
export type DnsRecordType = (typeof DNS_RECORD_TYPES)[number];

/** A node answers this TXT question only while it is ready to serve the zones. No resolver ever asks for the name. */
export const DNS_HEALTH = { name: 'health.directorate.invalid', text: 'serving' } as const;

export const dnsKeyName = z.string().max(200).regex(/^\w[\w.-]*$/, 'may have only letters, digits, dots and hyphens'); // prettier-ignore

/** The patterns keep a record on one line of a zone file, and keep that line from being a directive. */
const servedRecord = z.object({
  /** Relative to the zone, whose own name is `@`. */
  name: z.string().max(253).regex(/^(@|[\w*][\w.+-]*)$/), // prettier-ignore
  type: z.enum([...DNS_RECORD_TYPES, 'SOA']),
  ttl: z.int().min(0).max(DNS_TTL_MAX_SECONDS),
  /** As in a zone file, with absolute names. */
  value: z.string().max(DNS_VALUE_MAX_LENGTH).regex(/^[ -~]+$/), // prettier-ignore
});

export const servedZone = z.object({
  id,
  domain: z.string().max(253).regex(/^\w[\w.-]*$/), // prettier-ignore
  /** The serial of the SOA record. A node that signs the zone serves a higher one. */
  serial: z.int().min(0),
  /** The owner's records, and those that are derived from the site. */
  records: z.array(servedRecord).max(2 * DNS_RECORDS_PER_ZONE),
  /** The private key with which every node signs the zone. Null if DNSSEC is off. */
  signingKeyPem: z.string().max(4096).nullable(),
});

export const dnsSection = z.object({
  zones: z.array(servedZone).max(100_000),
  /** The addresses at which the node must answer, in case a local resolver keeps it from listening on all. */
  addresses: z.array(ip).max(4096).optional(),
  /** The name servers outside the cluster that may copy the zones. Null if there are none. */
  transfers: z
    .object({
      secondaries: z.array(z.object({ address: ip, port })).max(DNS_SECONDARIES_MAX),
      keyName: dnsKeyName,
      /** The TSIG secret for HMAC-SHA256, in base64. */
      secret: z.string().max(1000).regex(/^[\w+/=]*$/), // prettier-ignore
    })
    .nullable(),
});

/** The state of a node's name server. */
export const observedNameServer = z.object({
  /** True if the server has answered the last question of its agent. */
  isServing: z.boolean(),
  /** Why it does not work. Null while it works or starts. */
  fault: line(500).nullable(),
  /** The list of zones that the server was last given. Absent if the list is empty. */
  zonesHash: line(43).optional(),
  /** The zones of that list whose current contents the server does not serve. */
  failedZones: z.array(z.object({ id, message: line(300) })).max(FAILED_ZONES_REPORTED),
});

export type ServedRecord = z.infer<typeof servedRecord>;
export type ServedZone = z.infer<typeof servedZone>;
export type DnsSection = z.infer<typeof dnsSection>;
export type ObservedNameServer = z.infer<typeof observedNameServer>;
