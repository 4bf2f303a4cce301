import { Resolver } from 'node:dns/promises';
import { rm } from 'node:fs/promises';
import { DNS_HEALTH } from '#libs/contracts';
import { createDaemonHome, Daemon, type DaemonContext } from '../daemons/daemon.js';
import { COSTLY_RESTART, type ProbeResult } from '../daemons/probe.js';

export interface KnotServerOptions extends DaemonContext {
  /** The agent's directory for its record of the process, and for Knot's log. */
  readonly state: string;
  /** The directory for the files that Knot reads and writes. */
  readonly directory: string;
  readonly port: number;
}

const QUESTION = { timeout: 1000, tries: 1 };

export function createKnotDaemon(options: KnotServerOptions, probeAddress: () => string): Daemon {
  const { state, directory, port } = options;
  const daemon: Daemon = new Daemon(createDaemonHome(state, options), {
    name: 'knot',
    title: 'Knot DNS',
    command: async () => {
      // After a power cut, another program can have the pid in this file, and Knot would then refuse to start.
      await rm(`${directory}/data/knot.pid`, { force: true });
      return { argv: ['/usr/sbin/knotd', '--config', `${directory}/knot.conf`] };
    },
    stopTimeoutSeconds: 5,
    probe: { ...COSTLY_RESTART, excusedBy: 'main', ask: () => askKnot(probeAddress(), port) },
    // Resolvers repeat a question that is lost during the restart, which the next reconciliation completes.
    restartAfterUpdate: () => daemon.stop().then(() => 'restarted'),
  });
  return daemon;
}

/** Asks the question of the directors' health checks. A refusal is an answer, too. */
function askKnot(address: string, port: number): Promise<ProbeResult> {
  const resolver = new Resolver(QUESTION);
  resolver.setServers([`${address}:${port}`]);
  return resolver.resolveTxt(DNS_HEALTH.name).then(
    () => 'answered',
    (error: unknown) =>
      error instanceof Error && 'code' in error && error.code === 'EREFUSED' ? 'answered' : 'silent',
  );
}
