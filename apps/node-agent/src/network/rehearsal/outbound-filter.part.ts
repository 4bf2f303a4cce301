import type { MachineState } from '#libs/contracts';
import { type CommandRunner, findUser } from '#libs/host';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import { NftTable } from '../../shared/nft-table.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { renderOutboundRules } from './outbound-rules.js';

/** Root reads the backups, apt installs packages, and the manager needs its database and the source of its logins. */
const ALLOWED_USERS = ['root', '_apt', 'directorate'];

/** Keeps the sites and servers of a rehearsal from reaching other hosts, where they would act as the originals. */
export class OutboundFilterPart implements MachinePart {
  readonly id = 'rehearsal';
  readonly name = 'packet filter of the rehearsal';
  readonly isPrerequisite = true;
  private readonly table: NftTable;
  private rules: string | undefined;

  constructor(commands: CommandRunner, directory: StateDirectory) {
    this.table = new NftTable('inet directorate_rehearsal', 'rehearsal', commands, directory);
  }

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    // A node that leaves keeps the rules, because its mail server and its sites stop only after this part has run.
    const isWanted = document === null ? await this.table.mayExist() : document.sections?.rehearsal === true;
    return { aim: String(isWanted), steps: isWanted ? await this.block() : await this.table.remove(), failures: [] };
  }

  private async block(): Promise<string[]> {
    if (this.rules === undefined) {
      const users = await Promise.all(ALLOWED_USERS.map((name) => findUser(name).catch(() => null)));
      this.rules = renderOutboundRules(users.flatMap((user) => user?.uid ?? []));
    }
    return this.table.keep(this.rules);
  }
}
