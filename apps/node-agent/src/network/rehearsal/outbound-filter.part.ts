import type { MachineState } from '#libs/contracts';
import { type CommandRunner, findUser } from '#libs/host';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { OUTBOUND_TABLE, REMOVE_OUTBOUND_RULES, renderOutboundRules } from './outbound-rules.js';

/** Exists while the rules may be in the kernel, so that other nodes never have to ask the kernel. */
const MARK_FILE = 'rehearsal';
/** Root reads the backups, apt installs packages, and the manager needs its database and the source of its logins. */
const ALLOWED_USERS = ['root', '_apt', 'directorate'];

/** Keeps the sites and servers of a rehearsal from reaching other hosts, where they would act as the originals. */
export class OutboundFilterPart implements MachinePart {
  readonly id = 'rehearsal';
  readonly name = 'packet filter of the rehearsal';
  readonly isPrerequisite = true;
  /** The rules as the kernel listed them after they were written. */
  private written: string | null = null;
  private isMarked: boolean | undefined;

  constructor(
    private readonly commands: CommandRunner,
    private readonly directory: StateDirectory,
  ) {}

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    this.isMarked ??= (await this.directory.read(MARK_FILE)) !== null;
    // A node that leaves keeps the rules, because its mail server and its sites stop only after this part has run.
    const isWanted = document === null ? this.isMarked : document.sections?.rehearsal === true;
    return { aim: String(isWanted), steps: isWanted ? await this.block() : await this.unblock(), failures: [] };
  }

  private async block(): Promise<string[]> {
    if (this.written !== null && this.written === (await this.listRules().catch(() => null))) return [];
    if (this.isMarked !== true) await this.directory.write(MARK_FILE, '');
    this.isMarked = true;
    const users = await Promise.all(ALLOWED_USERS.map((name) => findUser(name).catch(() => null)));
    await this.load(renderOutboundRules(users.flatMap((user) => user?.uid ?? [])));
    this.written = await this.listRules();
    return [`nft add table ${OUTBOUND_TABLE}`];
  }

  private async unblock(): Promise<string[]> {
    if (this.isMarked !== true) return [];
    await this.load(REMOVE_OUTBOUND_RULES);
    await this.directory.remove(MARK_FILE);
    this.isMarked = false;
    return [`nft delete table ${OUTBOUND_TABLE}`];
  }

  private async load(rules: string): Promise<void> {
    await this.commands.run({ program: 'nft', args: ['-f', '-'], stdin: rules });
  }

  private async listRules(): Promise<string> {
    return (await this.commands.run({ program: 'nft', args: ['list', 'table', ...OUTBOUND_TABLE.split(' ')] })).stdout;
  }
}
