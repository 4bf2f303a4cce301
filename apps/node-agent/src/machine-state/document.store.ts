import { VERSION } from '#libs/config';
import { type ListEdits, machineState, type MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { CommandRefused } from '../shared/command-errors.js';
import type { Log, LogFields } from '../shared/log.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { Mutex } from '../shared/mutex.js';
import { HeldLists } from './held-lists.js';

const FILE = 'machine-state.json';

/**
 * Stores the node's desired state as the manager last sent it. It is kept on disk so that it can be applied at boot
 * without the manager.
 */
export class DocumentStore {
  private document: MachineState | null = null;
  private origin: LogFields = {};
  /** Commands run concurrently. The mutex ensures that each document is compared with the one last written. */
  private readonly mutex = new Mutex();
  private readonly lists = new HeldLists();

  constructor(
    private readonly folder: StateDirectory,
    private readonly log: Log,
  ) {}

  async load(): Promise<void> {
    const text = await this.folder.read(FILE);
    if (text === null) return;
    try {
      const stored = JSON.parse(text) as { readonly storedBy?: string };
      this.document = machineState.parse(stored);
      // Another release has dropped the fields that it did not know, so its lists are no base for edits.
      if (stored.storedBy === VERSION) this.lists.remember(this.document);
    } catch (error) {
      this.log.error('the stored document cannot be read; the node is left unchanged', { error: messageOf(error) });
    }
  }

  current(): MachineState | null {
    return this.document;
  }

  /** The log fields that identify the command that delivered the document; empty after a start of the agent. */
  currentOrigin(): LogFields {
    return this.origin;
  }

  /** Builds the whole document from one whose shared lists were sent as edits. */
  complete(sent: MachineState, edits: ListEdits | undefined): MachineState {
    return this.lists.complete(sent, edits);
  }

  /** Stores a document unless a newer one is already stored. A later epoch is newer regardless of the revision. */
  accept(next: MachineState, origin: LogFields = {}): Promise<void> {
    return this.mutex.run(() => this.replaceDocument(next, origin));
  }

  remove(): Promise<void> {
    return this.mutex.run(async () => {
      await this.folder.remove(FILE);
      this.document = null;
      this.lists.clear();
    });
  }

  private async replaceDocument(next: MachineState, origin: LogFields): Promise<void> {
    const known = this.document;
    if (known !== null && known.machineId === next.machineId && isOlder(next, known)) {
      throw new CommandRefused(
        'superseded',
        `Revision ${next.revision} of epoch ${next.epoch} is older than revision ${known.revision} of epoch ${known.epoch}, which is applied here`,
      );
    }
    const stored = next.listHashes === undefined ? next : { ...next, storedBy: VERSION };
    await this.folder.write(FILE, JSON.stringify(stored));
    this.lists.remember(next);
    this.document = next;
    this.origin = origin;
  }
}

function isOlder(one: MachineState, other: MachineState): boolean {
  return one.epoch < other.epoch || (one.epoch === other.epoch && one.revision < other.revision);
}
