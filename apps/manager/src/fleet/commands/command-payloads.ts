import { Injectable } from '@nestjs/common';
import type { CommandPayload } from '#libs/contracts';
import { asEdits, listHashesOf } from '../stored-documents/shared-list.js';
import { StoredDocuments } from '../stored-documents/stored-documents.js';
import { type Command, pointedRevision } from './command.js';
import { CommandRepository } from './command.repository.js';

/** Completes the payloads of commands that only point at a revision of their node's document. Secrets stay encrypted. */
@Injectable()
export class CommandPayloads {
  constructor(
    private readonly documents: StoredDocuments,
    private readonly commands: CommandRepository,
  ) {}

  /** Returns null if the command's document is no longer kept. */
  async readWhole(command: Command): Promise<object | null> {
    const revision = pointedRevision(command);
    if (revision === null) return command.payload as object;
    const document = await this.documents.find(command.machineId, revision);
    if (document === null) return null;
    // Only the manager needs to know which sections a node lacks.
    const { leftOut: _leftOut, ...state } = document;
    return { state };
  }

  /** Like `readWhole`, but leaves out the entries of shared lists that the node has said it holds. */
  async readForSending(command: Command): Promise<object | null> {
    const whole = await this.readWhole(command);
    if (whole === null || pointedRevision(command) === null) return whole;
    const { state: document } = whole as CommandPayload<'machine-state.apply'>;
    const listHashes = listHashesOf(document);
    const paths = Object.keys(listHashes);
    if (paths.length === 0) return whole;
    const held = Object.entries(await this.commands.heldLists(command.machineId));
    const bases = await this.documents.findLists(Object.fromEntries(held.filter(([path]) => paths.includes(path))));
    const { state, edits } = asEdits({ ...document, listHashes }, bases);
    return bases.size === 0 ? { state } : { state, edits };
  }
}
