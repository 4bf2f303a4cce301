import { z } from 'zod';
import { managerEndpoints } from './commands.js';
import { device, id, instant, ip, line, machineRole, name } from './values.js';

export const JOIN_PROTOCOL_VERSION = 1;
/**
 * The agent's default TCP port. Before the node joins, the port serves the join API. Afterwards it serves requests that
 * have a client certificate.
 */
export const AGENT_PORT = 7480;
export const JOIN_KEY_TTL_SECONDS = 30 * 60;

/** Header that carries the one-time secret; TLS is pinned to the fingerprint of the key. */
export const JOIN_SECRET_HEADER = 'x-directorate-join';

/**
 * The paths of the agent's join API, which uses JSON over HTTPS. `facts` is a GET request. `test` (with a
 * `joinTestRequest`), `csr` (with an empty body) and `enrol` (with an `enrolment`) are POST requests. A refused request
 * gets a 4xx status and a `joinRefusal`.
 */
export const JOIN_PATHS = {
  facts: '/join/v1/facts',
  test: '/join/v1/test',
  /** Takes a `pathProbeStep`. */
  probe: '/join/v1/probe',
  csr: '/join/v1/csr',
  enrol: '/join/v1/enrol',
} as const;
/** The manager's API route where a host with a one-time token requests to join. */
export const JOIN_REQUEST_PATH = '/api/v1/join-requests';
/** After joining, the manager POSTs to these paths, using its client certificate and the node's server name. */
export const MEMBER_PATHS = {
  /** Takes the new `managerEndpoints`. */
  managerMoved: '/member/v1/manager',
  /** Takes a `siteLogQuestion`. It is not a command, because the manager stores the results of commands. */
  siteLogs: '/member/v1/site-logs',
  /** Takes a `siteTrafficQuestion`. */
  siteTraffic: '/member/v1/site-traffic',
  /**
   * Takes a `siteRunRequest`. It is not a command, because its arguments and output must not be stored, and because a
   * long run would hold up the node's queue.
   */
  siteRuns: '/member/v1/site-runs',
  /** Takes a `pathProbeStep`. */
  probe: '/member/v1/probe',
} as const;

/**
 * Nodes transfer a site's files over an upgraded connection (RFC 9110, 7.8) to this path plus the copy's id,
 * authenticated by their client certificates.
 */
export const COPY_PATH = '/member/v1/copies/';
export const COPY_PROTOCOL = 'rsync';

export const joinRefusal = z.strictObject({
  code: z.enum([
    'join-key-used',
    'join-key-expired',
    'join-key-foreign',
    'join-key-tampered',
    'invalid-input',
    'internal',
  ]),
  message: line(1000),
  hint: line(1000),
});

export const nodeFacts = z.strictObject({
  nodeId: id,
  hostname: line(255),
  agentVersion: line(40),
  protocolVersion: z.int(),
  kernelRelease: line(100),
  osName: line(200),
  architecture: line(40),
  now: instant,
  memberOf: id.nullable(),
  links: z
    .array(
      z.strictObject({
        device,
        mac: line(32).nullable(),
        mtu: z.int(),
        addresses: z.array(z.strictObject({ address: ip, prefixLength: z.int() })).max(256),
      }),
    )
    .max(256),
});
export type NodeFacts = z.infer<typeof nodeFacts>;

/** The input for the tests that a host runs before it is added. */
export const joinTestRequest = z.strictObject({
  clusterId: id,
  roles: z.array(machineRole).max(10),
  managerNow: instant,
  endpoints: managerEndpoints,
  /** SHA-256 of the cluster CA certificate (DER), lower-case hex. */
  caFingerprint: z.string().regex(/^[0-9a-f]{64}$/),
  directors: z
    .array(z.strictObject({ id, name: name, addresses: z.array(ip).max(64), macs: z.array(line(32)).max(64) }))
    .max(64),
  virtualIps: z.array(ip).max(4096),
  minimumAgentVersion: line(40),
  minimumFreeBytes: z.number(),
});
export type JoinTestRequest = z.infer<typeof joinTestRequest>;

export const checkResult = z.strictObject({
  /** Stable name: reach-node, reach-manager, clock-skew, kernel-modules, network, method-direct-routing, method-tunneling, method-masquerading, arp-sysctls, virtual-ip-conflict, disk, ports, agent-version, hosted-data, membership. */
  check: line(64),
  title: line(200),
  result: z.enum(['pass', 'warn', 'fail']),
  measured: line(500),
  /** How to fix the problem. Empty if the test passes. */
  fix: line(1000),
});
export type CheckResult = z.infer<typeof checkResult>;
export const joinTestResponse = z.strictObject({ checks: z.array(checkResult).max(100) });

export const csrResponse = z.strictObject({ csrPem: z.string().max(8192) });

/** Everything that a host needs to become a node. Sending it again has no further effect. */
export const enrolment = z.strictObject({
  clusterId: id,
  clusterName: name,
  machineId: id,
  machineName: name,
  roles: z.array(machineRole).max(10),
  epoch: z.int().min(1),
  caPem: z.string().max(16_384),
  certificatePem: z.string().max(16_384),
  endpoints: managerEndpoints,
  redis: z.strictObject({ username: line(64), password: line(128) }),
});
export type Enrolment = z.infer<typeof enrolment>;
export const enrolmentResponse = z.strictObject({ machineId: id, clusterId: id, alreadyEnrolled: z.boolean() });
