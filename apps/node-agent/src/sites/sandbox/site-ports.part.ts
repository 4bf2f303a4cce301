import type { DocumentSections, MachineState, OpenPorts } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CommandRunner, endSiteListeners } from '#libs/host';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { NftTable } from '../../shared/nft-table.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { openKeptPorts, readKeptPorts, recordKeptPorts } from './kept-ports.js';
import { listNeededPorts, openOnEveryAddress, renderLocalPortRules } from './local-port-rules.js';
import { INTERNAL_UDP_PORTS, listReservedPorts, renderPortRules } from './port-rules.js';

const CHECK_MS = 30_000;
/** This file exists once the node has closed its local ports. */
const CLOSED_MARK = 'local-ports-closed';

/** Returns null for a document that an earlier manager wrote, which does not say what must stay open. */
const listOpenPorts = (sections: DocumentSections): OpenPorts[] | null =>
  sections.clusterPorts?.open === undefined ? null : [...listNeededPorts(sections), ...sections.clusterPorts.open];

function renderRules(sections: DocumentSections, kept: readonly OpenPorts[]): string {
  const open = listOpenPorts(sections);
  return renderPortRules(sections) + (open === null ? '' : renderLocalPortRules([...open, ...kept]));
}

export interface SitePortsOptions {
  readonly commands: CommandRunner;
  readonly directory: StateDirectory;
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/** Keeps the sites away from the cluster's internal ports and the node's closed ports, and from listening on a port that the cluster needs. */
export class SitePortsPart implements MachinePart {
  readonly id = 'site-ports';
  readonly name = 'packet filter of the sites';
  private readonly table: NftTable;
  private checked: { readonly wanted: string; readonly atMs: number; readonly result: PartResult } | null = null;

  constructor(private readonly options: SitePortsOptions) {
    this.table = new NftTable('inet directorate_sites', 'site-ports', options.commands, options.directory, true);
  }

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    const sections = document?.sections;
    if (sections?.sites === undefined || sections.sites.served.length === 0) {
      this.checked = null;
      return { aim: '', steps: await this.table.remove(), failures: [] };
    }
    const nowMs = this.options.clock.monotonicMs();
    const wanted = renderRules(sections, []);
    if (this.checked?.wanted === wanted && nowMs - this.checked.atMs < CHECK_MS) return this.checked.result;
    const result = await this.apply(sections).catch((error: unknown): PartResult => {
      const message = `The node's ports cannot be closed to the sites: ${messageOf(error)}`;
      return { aim: wanted, steps: [], failures: [{ subject: this.name, message, concerns: [] }] };
    });
    this.checked = { wanted, atMs: nowMs, result: { ...result, steps: [] } };
    return result;
  }

  private async apply(sections: DocumentSections): Promise<PartResult> {
    const { commands, directory, log } = this.options;
    const reservedPorts = listReservedPorts(sections);
    await this.noteUpgrade(sections, reservedPorts);
    const rules = renderRules(sections, openKeptPorts(await readKeptPorts(directory)));
    const steps = await this.table.keep(rules);
    for (const listener of await endSiteListeners(commands, reservedPorts))
      log.warn('killed a process of a site that was listening on a port of the cluster', listener);
    return { aim: rules, steps, failures: [] };
  }

  /** A table that was written before local ports were closed shows that sites may be using the admin's servers. */
  private async noteUpgrade(sections: DocumentSections, reservedPorts: readonly number[]): Promise<void> {
    const { commands, directory } = this.options;
    const open = listOpenPorts(sections);
    if (open === null || (await directory.read(CLOSED_MARK)) !== null) return;
    const internal = [openOnEveryAddress('tcp', reservedPorts), openOnEveryAddress('udp', INTERNAL_UDP_PORTS)];
    if (await this.table.mayExist()) await recordKeptPorts(commands, directory, [...open, ...internal]);
    await directory.write(CLOSED_MARK, '');
  }
}
