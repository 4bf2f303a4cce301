import type { DrainMode, Protocol } from '#libs/domain';
import { counted } from '../texts.js';

/** What the kernel counts for one real server (ipvsadm(8) `--connection`, `--persistent-conn`). */
export interface ServerUsage {
  /** Established; only TCP and SCTP have such. */
  readonly activeConnections: number;
  readonly inactiveConnections: number;
  /** Clients whose persistence points to it. */
  readonly pinnedClients: number;
}

/** Who is still served by a server that takes no new clients. */
export interface LeftOver {
  /** Connections in use, flows of UDP too. */
  readonly connections: number;
  /** Connections of TCP that have ended; the kernel remembers them for up to two minutes. */
  readonly closing: number;
  /** Clients that come back to it, because persistence binds them. */
  readonly clients: number;
  readonly isEmpty: boolean;
}

/**
 * What a server still holds, and whether that is nobody. The kernel calls every flow of UDP inactive, so for all but TCP these
 * are in use; a service by mark (protocol null) may carry any. Bound clients stay in a graceful drain only: a harder one moves them.
 */
export function leftOver(usage: ServerUsage, protocol: Protocol | null, mode: DrainMode): LeftOver {
  const closing = protocol === 'tcp' ? usage.inactiveConnections : 0;
  const connections = usage.activeConnections + usage.inactiveConnections - closing;
  const clients = usage.pinnedClients;
  return { connections, closing, clients, isEmpty: connections === 0 && (mode !== 'graceful' || clients === 0) };
}

/** All of several servers together. */
export function sumOfLeftOvers(all: readonly LeftOver[]): LeftOver {
  const sum = (count: (one: LeftOver) => number): number => all.reduce((total, one) => total + count(one), 0);
  return {
    connections: sum(({ connections }) => connections),
    closing: sum(({ closing }) => closing),
    clients: sum(({ clients }) => clients),
    isEmpty: all.every(({ isEmpty }) => isEmpty),
  };
}

/** `2 connections are established, 1 is closing, 3 persistent clients are left`. */
export function leftOverText({ connections, closing, clients }: LeftOver): string {
  const are = (count: number): string => (count === 1 ? 'is' : 'are');
  return [
    `${counted(connections, 'connection')} ${are(connections)} established`,
    `${closing} ${are(closing)} closing`,
    `${counted(clients, 'persistent client')} ${are(clients)} left`,
  ].join(', ');
}
