import { z } from 'zod';
import { device, ip, line, port } from './values.js';

/** Idle timeouts of the connection table in seconds; see ipvsadm(8) `--set`. Null keeps the kernel's value. */
export const connectionTimeouts = z.strictObject({
  tcpSeconds: z.int().min(1).max(2_147_483).nullable().default(null),
  tcpFinSeconds: z.int().min(1).max(2_147_483).nullable().default(null),
  udpSeconds: z.int().min(1).max(2_147_483).nullable().default(null),
});

/** The kernel's default UDP port for connection sync. The agents of directors also talk to each other on it. */
export const CONNECTION_SYNC_PORT = 8848;

/** A connection sync daemon; see ipvsadm(8) `--start-daemon`. */
export const syncDaemon = z.strictObject({
  state: z.enum(['master', 'backup']),
  /** A backup daemon with id 0 accepts every id. */
  syncId: z.int().min(0).max(255).default(0),
  /** The size of a sync message in bytes. Null uses the most that the interface's MTU allows. */
  maxLength: z.int().min(1).max(65_507).nullable().default(null),
  interface: device,
  group: ip.nullable().default(null),
  port: port.min(1).default(CONNECTION_SYNC_PORT),
  ttl: z.int().min(1).max(255).default(1),
});

/** `net.ipv4.vs.*` sysctls by name without that prefix, with values as the kernel prints them. */
export const kernelSettings = z.record(z.string().regex(/^[a-z0-9_]{1,40}$/, 'is not a kernel setting'), line(100));

/** Settings that apply to all services of a director. */
export const directorSettings = z.strictObject({
  timeouts: connectionTimeouts.prefault({}),
  sync: z.array(syncDaemon).max(2).default([]),
  kernel: kernelSettings.default({}),
});

export type ConnectionTimeouts = z.infer<typeof connectionTimeouts>;
export type SyncDaemon = z.infer<typeof syncDaemon>;
export type DirectorSettings = z.infer<typeof directorSettings>;
