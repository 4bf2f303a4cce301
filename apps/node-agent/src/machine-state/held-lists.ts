import {
  applyListEdit,
  machineState,
  mapSharedLists,
  SHARED_LIST_MIN_CAPACITY,
  UNKNOWN_BASE,
  type ListEdits,
  type MachineState,
} from '#libs/contracts';
import { CommandRefused } from '../shared/command-errors.js';

/**
 * The manager bases an edit on the last document that the node has answered. Newer documents may have arrived since, so
 * the node keeps a few versions of each list.
 */
const VERSIONS_PER_LIST = 4;

/** The shared lists of the latest documents, from which the agent completes a document that was sent as edits. */
export class HeldLists {
  /** The cached lists by their hash, with the most recently used list last. */
  private readonly lists = new Map<string, readonly unknown[]>();

  remember(document: MachineState): void {
    const { listHashes = {} } = document;
    mapSharedLists(document, (list, path) => {
      const hash = listHashes[path];
      if (hash !== undefined) this.markUsed(hash, list as readonly unknown[]);
      return list;
    });
    const excess = this.lists.size - VERSIONS_PER_LIST * Object.keys(listHashes).length;
    for (const hash of [...this.lists.keys()].slice(0, Math.max(0, excess))) this.lists.delete(hash);
  }

  /** Returns the whole document. After a refusal with `unknown-base`, the manager sends the whole document itself. */
  complete(sent: MachineState, edits: ListEdits | undefined): MachineState {
    if (edits === undefined) return sent;
    let longest = 0;
    const document = mapSharedLists(sent, (entries, path) => {
      const edit = edits[path];
      if (edit === undefined) return entries;
      const base = this.lists.get(edit.base);
      const list = base === undefined ? null : applyListEdit(edit, base, entries as readonly unknown[]);
      if (base === undefined || list === null) {
        throw new CommandRefused(
          UNKNOWN_BASE,
          `This node does not have the version of ${path} that the change refers to`,
        );
      }
      this.markUsed(edit.base, base);
      longest = Math.max(longest, list.length);
      return list;
    });
    // Each entry was validated when it arrived, so only the length of a list can be wrong.
    if (longest <= SHARED_LIST_MIN_CAPACITY) return document;
    // A document that breaks a limit of the schema could be stored, but not be read at the next boot.
    const [issue] = machineState.safeParse(document).error?.issues ?? [];
    if (issue !== undefined) throw new CommandRefused('invalid-input', `${issue.path.join('/')}: ${issue.message}`);
    return document;
  }

  clear(): void {
    this.lists.clear();
  }

  private markUsed(hash: string, list: readonly unknown[]): void {
    this.lists.delete(hash);
    this.lists.set(hash, list);
  }
}
