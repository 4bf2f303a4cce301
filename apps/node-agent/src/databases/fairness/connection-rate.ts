import type { DocumentSections } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { CommandRunner } from '#libs/host';
import type { Failure } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { NftTable } from '../../shared/nft-table.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { TCP_CONNECTIONS_PER_SECOND } from '../server/connection-budget.js';

const CHECK_MS = 30_000;

/** A dropped SYN is sent again after a second, so a busy site waits and gets no error. A service has many addresses. */
const renderRules = (ports: readonly number[]): string => `
  set rates {
    typeof meta skuid
    flags dynamic, timeout
    timeout 10s
    size ${2 ** 16}
  }
  chain output {
    type filter hook output priority filter
    tcp dport { ${ports.join(', ')} } tcp flags & (syn | ack) == syn meta skuid ${SITE_UIDS.first}-${SITE_UIDS.last} update @rates { meta skuid limit rate over ${TCP_CONNECTIONS_PER_SECOND}/second burst ${TCP_CONNECTIONS_PER_SECOND} packets } drop
  }`;

/** Limits how fast each site of an app server opens TCP connections to the database services. `localhost` is not affected. */
export class ConnectionRate {
  private readonly table: NftTable;
  private checked: { readonly rules: string; readonly atMs: number; readonly failures: Failure[] } | null = null;

  constructor(
    commands: CommandRunner,
    directory: StateDirectory,
    private readonly clock: Clock,
  ) {
    this.table = new NftTable('inet directorate_database_rate', 'database-rate', commands, directory, true);
  }

  async reconcile({ sites, databaseSockets = [] }: DocumentSections): Promise<Failure[]> {
    const ports = [...new Set(databaseSockets.map(({ port }) => port))];
    const rules = ports.length === 0 || (sites?.served.length ?? 0) === 0 ? '' : renderRules(ports);
    const atMs = this.clock.monotonicMs();
    if (this.checked?.rules === rules && atMs - this.checked.atMs < CHECK_MS) return this.checked.failures;
    const failures = await (rules === '' ? this.table.remove() : this.table.keep(rules)).then(
      () => [],
      (error: unknown) => [
        { subject: "limit of the sites' database connections", message: messageOf(error), concerns: [] },
      ],
    );
    this.checked = { rules, atMs, failures };
    return failures;
  }
}
