import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { get as getByTls } from 'node:https';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import {
  type ManagerConfig,
  pairAddressFile,
  pairNoticeFile,
  type PairOrder,
  pairOrderFile,
  readManagerConfig,
  readPairOrder,
} from '#libs/config';
import { DomainError } from '#libs/errors';
import { writeWhole } from '#libs/host';
import { dumpWholeDatabase, ownerOf, parseSettings, readIfThere } from '#libs/installation';
import { pingQueue } from './queue-watch.js';

const readiness = z.object({
  status: z.string(),
  role: z.string(),
  version: z.string(),
  writes: z.string().optional(),
  queue: z.string().optional(),
});
export type Readiness = z.infer<typeof readiness>;

const ANSWER_MS = 3000;

/**
 * The manager that is installed on this node. Its own supervisor runs it; the agent writes a file that says whether it
 * should serve.
 */
export class LocalManager {
  constructor(private readonly settingsFile: string) {}

  async config(): Promise<ManagerConfig> {
    const text = await readIfThere(this.settingsFile);
    if (text !== null) return readManagerConfig(Object.fromEntries(parseSettings(text, this.settingsFile)));
    const remedy = 'install directorate-manager and run directorate-setup';
    throw new DomainError('not-found', `No manager is set up (${this.settingsFile} is missing): ${remedy}.`);
  }

  async order(): Promise<PairOrder | null> {
    return readPairOrder((await this.config()).stateDir);
  }

  /**
   * Writes the file that says whether the manager should serve. With null, the manager returns to the database in its
   * own settings.
   */
  async writeOrder(order: PairOrder | null): Promise<void> {
    const { stateDir } = await this.config();
    const file = pairOrderFile(stateDir);
    // The order to stand by is written in advance, because a rename still works when the disk is full.
    const prepared = `${file}.standby`;
    const write = async (path: string, content: PairOrder): Promise<void> => {
      const text = JSON.stringify(content);
      if ((await readIfThere(path)) === text) return;
      await writeWhole(path, text, { mode: 0o640, owner: await ownerOf(stateDir) });
    };
    if (order === null) {
      for (const path of [file, prepared]) await rm(path, { force: true });
      return;
    }
    await write(file, order).catch(async (error: unknown) => {
      if ((await readIfThere(prepared)) !== JSON.stringify(order)) throw error;
      await rename(prepared, file);
    });
    if (order.mode === 'active') await write(prepared, { ...order, mode: 'standby', epoch: 0 }).catch(() => undefined);
  }

  /** Sets the text that the standby manager shows instead of naming its partner as active. Null removes it. */
  writeNotice(text: string | null): Promise<void> {
    return this.writeText(pairNoticeFile, text);
  }

  /** Sets the quorum IP that the standby manager links to. Null removes the link. */
  writeAddress(address: string | null): Promise<void> {
    return this.writeText(pairAddressFile, address);
  }

  private async writeText(fileIn: (stateDir: string) => string, text: string | null): Promise<void> {
    const { stateDir } = await this.config();
    const file = fileIn(stateDir);
    if (text === null) await rm(file, { force: true });
    else if ((await readIfThere(file)) !== text) {
      await writeWhole(file, text, { mode: 0o640, owner: await ownerOf(stateDir) });
    }
  }

  /** Whether the manager's Redis responds. A standby manager does not connect to it, and so cannot report this. */
  async isQueueAnswering(): Promise<boolean> {
    const { path } = (await this.config()).redis;
    return !path || (await pingQueue(path, AbortSignal.timeout(ANSWER_MS))) === 'answered';
  }

  /** Returns null if the manager does not answer. */
  async readiness(): Promise<Readiness | null> {
    const { httpSocket, apiAddress, apiPort } = await this.config();
    const question = { path: '/readyz', signal: AbortSignal.timeout(ANSWER_MS) };
    const host = ['::', '0.0.0.0'].includes(apiAddress) ? '127.0.0.1' : apiAddress;
    // The certificate is not verified: no secret is sent, and the certificate changes when the manager joins the pair.
    const call =
      apiPort === 0 && httpSocket !== undefined
        ? get({ ...question, socketPath: httpSocket })
        : getByTls({ ...question, host, port: apiPort, rejectUnauthorized: false });
    call.on('error', () => undefined);
    try {
      const [answer] = (await once(call, 'response')) as [IncomingMessage];
      return readiness.parse(await json(answer));
    } catch {
      return null;
    }
  }

  /** Dumps the database that the manager's own settings name. */
  async dump(file: string): Promise<void> {
    const { database, stateDir } = await this.config();
    await dumpWholeDatabase(database, await ownerOf(stateDir), (from) => pipeline(from, createWriteStream(file)));
  }
}
