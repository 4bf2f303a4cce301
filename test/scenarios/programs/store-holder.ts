/**
 * Runs only the storage part of an agent, with files in place of the manager and the arbiter. It reads its orders from
 * DIRECTORY/orders, keeps the arbiter's record in DIRECTORY/record, and prints a line after each round.
 *
 * usage: store-holder.js DIRECTORY MACHINE
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { DocumentSections, MachineReport, MachineState, WriterRole } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { createLinuxHost, createProbeTools } from '#libs/host';
import type { Term } from '#libs/redundancy';
import { PendingEffects } from '../../../apps/node-agent/src/machine-state/pending-effects.js';
import { systemClock as clock } from '../../../apps/node-agent/src/shared/clock.js';
import { Log } from '../../../apps/node-agent/src/shared/log.js';
import { StateDirectory } from '../../../apps/node-agent/src/shared/state-directory.js';
import { composeStorage } from '../../../apps/node-agent/src/storage/compose-storage.js';

export interface Orders {
  readonly revision: number;
  readonly holderId: string | null;
  readonly sections: Readonly<Record<string, DocumentSections>>;
}

export interface Round extends Pick<MachineReport, 'stores' | 'storeReplica'> {
  readonly revision: number;
  readonly trouble: string | null;
  readonly failures: readonly string[];
}

const [shared = '', machineId = ''] = process.argv.slice(2);
const orders = (): Orders => JSON.parse(readFileSync(`${shared}/orders`, 'utf8')) as Orders;
const record = (): string | null => readFileSync(`${shared}/record`, 'utf8') || null;
const nothing = (): void => undefined;
let document: MachineState | null = null;
let held: { readonly role: WriterRole; readonly term: Term; readonly end: AbortController } | null = null;

const folder = new StateDirectory('/var/lib/directorate/agent');
await folder.prepare();
const host = createLinuxHost();
const storage = composeStorage({
  host,
  dialer: createProbeTools(host.commands).dialer,
  folder,
  backups: () => null,
  clock,
  effects: new PendingEffects(clock),
  log: new Log('info', console.error, () => clock.now()),
  tell: nothing,
  wakeReporter: nothing,
  wakeReconciler: nothing,
  member: () => null,
  document: () => document,
});

function writeRecord(text: string): Promise<void> {
  if (orders().holderId !== machineId) return Promise.reject(new Error('The lease has ended.'));
  writeFileSync(`${shared}/record.new`, text);
  renameSync(`${shared}/record.new`, `${shared}/record`);
  return Promise.resolve();
}

async function drive({ holderId, revision: epoch }: Orders): Promise<string | null> {
  const { driver } = storage;
  const id = document?.sections?.storeReplica?.id;
  if (held !== null && holderId !== machineId) {
    held.end.abort();
    await (id === undefined ? driver.forget(held.role) : driver.deactivate(held.role));
    held = null;
  }
  if (id === undefined) return null;
  const role = { id } as WriterRole;
  if (holderId !== machineId) return driver.standBy(role, { isKnown: true, holderId, epoch, record: record() });
  const end = new AbortController();
  held ??= { role, end, term: { epoch, record: record(), writeRecord, signal: end.signal } };
  await driver.activate(role, held.term);
  return driver.serve(role, held.term);
}

let followed = 0;
for (;;) {
  const now = orders();
  if (now.revision !== followed) document = { machineId, sections: now.sections[machineId] } as MachineState;
  followed = now.revision;
  const failures: string[] = [];
  for (const part of storage.parts)
    failures.push(...(await part.reconcile(document)).failures.map((one) => one.message));
  const trouble = await drive(now).catch(messageOf);
  console.log(JSON.stringify({ revision: followed, trouble, failures, ...storage.report() } satisfies Round));
  await clock.sleep(700);
}
