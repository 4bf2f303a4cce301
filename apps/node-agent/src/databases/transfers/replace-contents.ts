import type { HostedDatabase } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import type { Replacement } from '../checkpoints/checkpoints.js';
import type { PlacedProgram } from '../checkpoints/stored-programs.js';
import type { HostedService } from '../hosted-service.js';

export interface ContentsReplacement extends Pick<Replacement, 'startsWithCopy' | 'discardsDamaged' | 'receiptId'> {
  readonly service: HostedService;
  readonly databases: readonly HostedDatabase[];
  readonly clock: Clock;
  /** The hash of the password with which the import users can log in during `load`. */
  readonly passwordHash: string;
  readonly load: (signal: AbortSignal, ...rest: Parameters<Replacement['load']>) => Promise<void>;
}

/** On a full disk, MariaDB stops the writes of all sites, and could not even put the former tables back. */
const RESERVE_BYTES = 128 * 2 ** 20;
/** A copy is written to the table, to the cache of its transaction, and to the binary log. */
const COPY_FACTOR = 3;
const CHECK_MS = 200;
/** The site is locked out meanwhile, so a load must not hang forever. */
const LOAD_MS = 12 * HOUR_MS;

const sizeOf = (service: HostedService, { name }: HostedDatabase): number =>
  service.report().sizes.find((size) => size.name === name)?.bytes ?? 0;

/**
 * Lets `load` fill the databases, and puts their former contents back if it fails or needs too much space. Returns the
 * invalid triggers that were removed.
 */
export async function replaceContents(replacement: ContentsReplacement): Promise<PlacedProgram[]> {
  const { service, databases, clock, passwordHash, load, ...terms } = replacement;
  await service.refresh();
  // A database that is over its quota already may stay as large as it is. A backup is restored whatever its size.
  const limits = databases
    .filter(({ quotaBytes }) => quotaBytes > 0 && terms.startsWithCopy)
    .map((database) => ({ database, maxBytes: Math.max(database.quotaBytes, sizeOf(service, database)) }));
  const assertWithinLimits = async (neededBytes = 0): Promise<void> => {
    const { database } = limits.find((limit) => sizeOf(service, limit.database) > limit.maxBytes) ?? {};
    if (database !== undefined) {
      const message = `The database ${database.name} would exceed its quota`;
      throw new DomainError('capacity', message, { forOwner: message });
    }
    const freeBytes = service.wanted?.external ? null : await service.server.directory.readFreeBytes();
    if (freeBytes !== null && freeBytes < RESERVE_BYTES + neededBytes)
      throw new DomainError('capacity', 'The disk of the database service has too little free space', {
        forOwner: 'The database server has too little free space',
      });
  };
  const formerBytes = databases.reduce((sum, database) => sum + sizeOf(service, database), 0);
  await assertWithinLimits(terms.startsWithCopy ? COPY_FACTOR * formerBytes : 0);

  const [exceeded, finished] = [new AbortController(), new AbortController()];
  const watch = async (): Promise<void> => {
    while (!finished.signal.aborted) {
      await assertWithinLimits();
      await clock.sleep(CHECK_MS, finished.signal);
    }
  };
  watch().catch((error: unknown) => exceeded.abort(error));
  const loadAsImportUsers: Replacement['load'] = async (sessions, former) => {
    for (const { id } of databases) service.imports.set(id, { passwordHash, isRestore: !terms.startsWithCopy });
    try {
      await service.refresh();
      await withTimeLimit(clock, LOAD_MS, 'The import', (late) => {
        late.addEventListener('abort', () => exceeded.abort(late.reason));
        return load(exceeded.signal, sessions, former);
      });
    } finally {
      for (const { id } of databases) service.imports.delete(id);
      // This ends the connections of the import users, and measures the sizes.
      await service.refresh();
    }
    await assertWithinLimits();
  };
  const names = databases.map(({ name }) => name);
  return service.checkpoints
    .replace({ ...terms, names, signal: exceeded.signal, load: loadAsImportUsers })
    .finally(() => finished.abort());
}
