import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import type { NewOperation } from '../../records/operations/operation.js';
import type { Database } from './databases.service.js';

/** Names the import of `file` into a database, or a dump of the database if `file` is null. */
export const nameTransfer = (file: string | null): { readonly action: string; readonly title: string } =>
  file === null
    ? { action: 'database.dump', title: 'Dump a database' }
    : { action: 'database.import', title: 'Import a dump' };

/** Describes the operation of a transfer. It is the same whether the database's node or an app server does the work. */
export function describeTransfer(
  actor: Actor,
  siteName: string,
  { id, name }: Database,
  file: string | null,
): Required<NewOperation> {
  return {
    kind: nameTransfer(file).action,
    title: file === null ? `Dump the database ${name}` : `Import ${file} into the database ${name}`,
    steps: [],
    subject: { type: 'database', id, name: `${siteName}/${name}` },
    actor: recordedActor(actor),
  };
}
