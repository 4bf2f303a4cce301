import { z } from 'zod';
import { ip, line, name, port } from './values.js';

/** The path of a check: directly to the server's address, or through the virtual IP like a client's packets. */
export const CHECK_PATHS = ['real-server', 'virtual-service'] as const;
export type CheckPath = (typeof CHECK_PATHS)[number];

/** Text that is sent to a server or compared with its reply. Line breaks and tabs are allowed. */
const payload = z
  .string()
  .max(8192)
  .regex(
    /^[^\0\p{Cs}]*$/u,
    'contains characters that are not text; in a UDP check, write them as hex digits after hex:',
  );
/** Secrets are write-only. The API shows them as null. */
const secret = z.string().min(1).max(512);
/** An ECMAScript regular expression, at most 500 characters; it is compiled when it is stored. */
const pattern = line(500).min(1).refine(isPattern, 'is not a regular expression');
const hostName = z.string().refine(isHostName, 'is not a host name');
const pem = z
  .string()
  .max(65_536)
  .regex(/-----BEGIN [A-Z ]+-----/, 'is not PEM');

/**
 * The regular expression is written so that it cannot backtrack ambiguously, and rejects a long invalid text in linear
 * time.
 */
function isHostName(text: string): boolean {
  return text.length <= 253 && /^[a-zA-Z0-9_]+(-+[a-zA-Z0-9_]+)*(\.[a-zA-Z0-9_]+(-+[a-zA-Z0-9_]+)*)*\.?$/.test(text);
}

function isPattern(text: string): boolean {
  try {
    return new RegExp(text, 'u').source !== '';
  } catch {
    return false;
  }
}

/** The fields of every check. */
const common = {
  /** Identifies the check in statuses and in "run now". Unique within its service. */
  name: name.default('check'),
  /** The port to probe. Null uses the real server's port. */
  port: port.min(1).nullable().default(null),
  intervalMs: z.int().min(100).max(3_600_000).default(2000),
  timeoutMs: z.int().min(50).max(600_000).default(1000),
  /** The number of consecutive passes that bring a server back. */
  rise: z.int().min(1).max(100).default(2),
  /** The number of consecutive failures that take a server out. */
  fall: z.int().min(1).max(100).default(3),
  /** Each interval varies randomly by up to this percentage. */
  jitterPercent: z.int().min(0).max(50).default(10),
  /** The director's address to probe from. Null lets the kernel choose. */
  sourceAddress: ip.nullable().default(null),
  /**
   * `real-server` probes the server's own address. `virtual-service` reaches the same server through the virtual IP and
   * IPVS.
   */
  path: z.enum(CHECK_PATHS).default('real-server'),
};

/**
 * TLS to the server. With `verify`, the certificate must chain to `ca` (or a system CA), match the name and not be
 * expired.
 */
const tls = z
  .strictObject({
    verify: z.boolean().default(false),
    ca: pem.nullable().default(null),
    serverName: hostName.nullable().default(null),
    certificate: pem.nullable().default(null),
    key: pem.nullable().default(null),
  })
  .prefault({});
/** `none` is plain text, `implicit` is TLS from the first byte, and `starttls` upgrades within the protocol. */
const security = z.enum(['none', 'implicit', 'starttls']).default('none');
const credentials = { username: line(128).nullable().default(null), password: secret.nullable().default(null) };
const statusRange = z.strictObject({ from: z.int().min(100).max(599), to: z.int().min(100).max(599) });
/** The conditions on a text reply. */
const match = {
  /** A pattern that the reply must contain. Null accepts any reply. */
  expect: pattern.nullable().default(null),
  /** If true, the check fails when `expect` is found. */
  inverse: z.boolean().default(false),
};

const http = {
  ...common,
  method: z.enum(['GET', 'HEAD', 'POST', 'PUT', 'OPTIONS']).default('GET'),
  target: z
    .string()
    .max(2048)
    .regex(/^\/[\x21-\x7e]*$/, 'must begin with / and have no spaces')
    .default('/'),
  /** The `Host` header. Null uses the virtual IP. */
  host: z
    .string()
    .max(255)
    .regex(/^[a-zA-Z0-9_.:[\]-]+$/, 'is not a host')
    .nullable()
    .default(null),
  headers: z
    .array(z.strictObject({ name: z.string().regex(/^[!#$%&'*+.^_`|~0-9A-Za-z-]{1,100}$/), value: line(1000) }))
    .max(32)
    .default([]),
  body: payload.nullable().default(null),
  statuses: z
    .array(statusRange)
    .min(1)
    .max(16)
    .prefault([{ from: 200, to: 399 }]),
  /**
   * How many redirects to follow, all on the same real server, before checking the status and body. None by default.
   */
  redirects: z.int().min(1).max(10).optional(),
  ...match,
};

/** A health check of a real server. Parsing fills in the defaults. */
export const healthCheckSpec = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('tcp'),
    ...common,
    security: z.enum(['none', 'implicit']).default('none'),
    tls,
    send: payload.nullable().default(null),
    ...match,
  }),
  z
    .strictObject({
      kind: z.literal('udp'),
      ...common,
      /** UTF-8 text, or hex digits after `hex:`. */ send: payload.default(''),
      /**
       * If false, the check passes without a reply, as long as no ICMP error arrives and the host answers ping or ARP.
       * Defaults to true if `send` or `expect` is set.
       */
      requireReply: z.boolean().nullable().default(null),
      ...match,
    })
    .overwrite((check) => ({
      ...check,
      requireReply: check.requireReply ?? (check.send !== '' || check.expect !== null),
    })),
  z.strictObject({ kind: z.literal('icmp'), ...common }),
  z.strictObject({ kind: z.literal('http'), ...http }),
  z.strictObject({ kind: z.literal('https'), ...http, tls }),
  z.strictObject({
    kind: z.literal('smtp'),
    ...common,
    security,
    tls,
    helloName: hostName.default('directorate.invalid'),
  }),
  z.strictObject({ kind: z.literal('imap'), ...common, security, tls, ...credentials }),
  z.strictObject({ kind: z.literal('pop3'), ...common, security, tls, ...credentials }),
  z.strictObject({ kind: z.literal('ftp'), ...common, security, tls, ...credentials }),
  z.strictObject({
    kind: z.literal('dns'),
    ...common,
    transport: z.enum(['udp', 'tcp']).default('udp'),
    queryName: line(253).default('.'),
    queryType: z.enum(['A', 'AAAA', 'NS', 'MX', 'SOA', 'TXT', 'CNAME', 'SRV', 'PTR']).default('NS'),
    /** A record that the reply must contain. Null accepts any reply without an error. */ expectRecord: line(500)
      .nullable()
      .default(null),
  }),
  z.strictObject({
    kind: z.literal('ldap'),
    ...common,
    security,
    tls,
    bindDn: line(500).nullable().default(null),
    password: secret.nullable().default(null),
    baseDn: line(500).default(''),
    filter: line(500).default('(objectClass=*)'),
  }),
  z.strictObject({
    kind: z.literal('mysql'),
    ...common,
    security: z.enum(['none', 'starttls']).default('none'),
    tls,
    ...credentials,
    database: line(64).nullable().default(null),
    query: line(1000).nullable().default(null),
  }),
  z.strictObject({
    kind: z.literal('postgresql'),
    ...common,
    security: z.enum(['none', 'starttls']).default('none'),
    tls,
    ...credentials,
    database: line(64).nullable().default(null),
    query: line(1000).nullable().default(null),
  }),
  z.strictObject({
    kind: z.literal('redis'),
    ...common,
    security: z.enum(['none', 'implicit']).default('none'),
    tls,
    ...credentials,
    /** The role that the server must have. Null accepts any. */ role: z
      .enum(['master', 'slave'])
      .nullable()
      .default(null),
  }),
  z.strictObject({
    kind: z.literal('radius'),
    ...common,
    secret,
    username: line(128),
    password: secret,
    /** With `any`, an Access-Reject also passes. */ accept: z.enum(['accept', 'any']).default('any'),
  }),
  z.strictObject({
    kind: z.literal('sip'),
    ...common,
    transport: z.enum(['udp', 'tcp']).default('udp'),
    uri: line(255).nullable().default(null),
    statuses: z
      .array(z.strictObject({ from: z.int().min(100).max(699), to: z.int().min(100).max(699) }))
      .min(1)
      .max(16)
      .prefault([{ from: 200, to: 299 }]),
  }),
  z.strictObject({
    kind: z.literal('smpp'),
    ...common,
    security: z.enum(['none', 'implicit']).default('none'),
    tls,
    systemId: line(15),
    password: secret.max(8).nullable().default(null),
    systemType: line(12).default(''),
  }),
  /**
   * Runs a program on the director with the real server's address and port as its last arguments. Exit status 0 passes. Only admins can set it, and root must allow it on each director.
   */
  z.strictObject({
    kind: z.literal('program'),
    ...common,
    argv: z
      .array(line(500).min(1))
      .min(1)
      .max(32)
      .refine((argv) => argv[0]?.startsWith('/') === true, 'must begin with the absolute path of the program'),
    /** Never root. */ user: name.default('nobody'),
  }),
  /** A file on the director must exist and match `expect`, if that is set. A first line `weight N` is ignored. Only admins can set it, and root must allow it on each director. */
  z.strictObject({
    kind: z.literal('file'),
    ...common,
    file: z
      .string()
      .max(1000)
      .regex(/^\/[^\p{Cc}]+$/u, 'is not an absolute path'),
    ...match,
  }),
]);

/** How a service decides whether its real servers are up. */
export const serviceHealth = z.strictObject({
  /** Without checks, every server counts as up. */
  checks: z.array(healthCheckSpec).max(8).default([]),
  /** With `all`, every check must pass. With `any`, one is enough. */
  combine: z.enum(['all', 'any']).default('all'),
  /**
   * `quiesce` sets weight 0 and keeps existing connections. `remove` deletes the server from the table. `auto` uses
   * `remove` for UDP, whose flows stay with a dead server as long as packets arrive, and for a host that has stopped
   * answering pings. Otherwise it uses `quiesce`.
   */
  onFailure: z.enum(['auto', 'quiesce', 'remove']).default('auto'),
  /** The state before any results. With `first-result`, the first result sets it regardless of rise and fall. */
  initialState: z.enum(['first-result', 'up', 'down']).default('first-result'),
  /** How long failures are ignored after a server is added. */
  warmUpMs: z.int().min(0).max(600_000).default(0),
  /** Takes a server out when the kernel's connection table shows that client handshakes do not complete. */
  passive: z
    .strictObject({
      /** The percentage of a server's new connections that may go unanswered. */
      maxUnansweredPercent: z.int().min(1).max(100).default(80),
      /** With fewer connections than this in the window, the server is not judged. */
      minConnections: z.int().min(1).max(100_000).default(10),
      windowSeconds: z.int().min(2).max(600).default(10),
      /** How long a server stays out. The time doubles with each ejection, up to ten times this value. */
      ejectSeconds: z.int().min(1).max(3600).default(30),
    })
    .nullable()
    .default(null),
});

/**
 * Kinds that an identity cannot use. `program` and `file` would give the API access to the host of a protected server,
 * and `icmp` would only ping the node itself.
 */
export const NON_IDENTITY_CHECK_KINDS: readonly string[] = ['program', 'file', 'icmp'];

/** How the holder of an identity checks its own services, at the identity's first alias address. */
export const identityHealth = z.strictObject({
  checks: z
    .array(healthCheckSpec)
    .max(8)
    .refine((checks) => checks.every(({ kind }) => !NON_IDENTITY_CHECK_KINDS.includes(kind)), 'has a forbidden kind'),
  combine: serviceHealth.shape.combine,
  /** How long failures are ignored after the services have been started. */
  warmUpMs: z.int().min(0).max(600_000).default(30_000),
});

export type IdentityHealth = z.infer<typeof identityHealth>;
export type HealthCheckSpec = z.infer<typeof healthCheckSpec>;
export type HealthCheckKind = HealthCheckSpec['kind'];
export type HealthCheckOf<K extends HealthCheckKind> = Extract<HealthCheckSpec, { kind: K }>;
export type ServiceHealth = z.infer<typeof serviceHealth>;
/** Fields that hold secrets. They are encrypted at rest and never shown. */
export const SECRET_CHECK_FIELDS = ['password', 'secret', 'key'] as const;

/**
 * What the health pages of app servers and SMS gateways say with the status 503 before they stop. Directors of other
 * releases look for these texts, so they must not change.
 */
export const SHUTDOWN_NOTICES = {
  appServer: 'this node is shutting down',
  smsGateway: 'This gateway is being taken out of service.',
} as const;

/**
 * What the health page of an app server says with the status 503 while it cannot run sites, but still serves their
 * cached pages. Directors keep such servers if no healthy one is left. They look for this text, so it must not change.
 */
export const CACHED_PAGES_NOTICE = 'this node serves only cached pages';
