import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiClient, type Schemas, unwrap } from '#libs/api-client';
import { DomainError, messageOf } from '#libs/errors';
import type { AdaptedRecord } from '../installation/recovery-record.js';
import { AGAIN, finish, joinOwnHost, poll, POLL_MS } from '../setup/api-steps.js';
import type { PrintLine } from '../setup/print-line.js';

type Operation = Schemas['OperationView'];
type Health = Schemas['HealthView'];

/** How long the services may take to start once their data is back. */
const STARTUP_MS = 600_000;
/** The other parts of the cluster's health can depend on the admin, for example if an SMS provider checks addresses. */
const RECOVERED_PARTS = new Set(['storage', 'sites', 'databases', 'uploads', 'dns', 'mail']);

const listOutages = ({ problems }: Health): string[] =>
  problems.filter(({ part, state }) => RECOVERED_PARTS.has(part) && state !== 'degraded').map(({ reason }) => reason);

/** Makes this host the only node, restores all data onto it, and reports what clients get. */
export async function recoverNode(
  api: ApiClient,
  joinKey: string,
  { roles, day }: Pick<AdaptedRecord, 'roles' | 'day'>,
  print: PrintLine,
): Promise<void> {
  const { id, name } = await joinOwnHost(api, joinKey, roles, print);
  print(`Node          ${name} has joined`);
  const request = { params: { path: { id } }, body: day === undefined ? {} : { day } };
  const { operation, object: plan } = unwrap(await api.POST('/api/v1/nodes/{id}/recovery', request)).body;
  if (operation === null) throw new Error('The manager started no operation');
  for (const text of plan?.warnings ?? []) print(`Warning       ${text}`);
  const { error, warning } = await followOperation(api, operation.id, print);
  if (warning !== null) print(`Warning       ${warning}`);
  // The sites that were restored should be served even if others were not.
  await installMissingPackages(api, id, print).catch((failure: unknown) => {
    if (error === null) throw failure;
    print(`Warning       ${messageOf(failure)}`);
  });
  if (error !== null) {
    const hint = `${AGAIN} Add --day to use earlier backups for what is missing. To do without it, run "directorate nodes recover ${name} --accept-data-loss".`;
    throw new DomainError('command-failed', error.message, { hint });
  }

  print('Services      starting');
  const health = await waitForServices(api, id, print);
  const outages = listOutages(health);
  if (outages.length > 0)
    throw new DomainError(
      'unavailable',
      ['The data is restored, but not all of it is served:', ...outages].join('\n'),
      { hint: AGAIN },
    );
  print(`Health        ${health.state}`);
  for (const { reason } of health.problems) print(`Problem       ${reason}`);
}

/** Prints the progress of an operation until it has ended. There is no time limit, because a restore can take days. */
async function followOperation(api: ApiClient, id: string, print: PrintLine): Promise<Operation> {
  const printed = new Set<string>();
  for (;;) {
    const operation = await poll('The manager has not responded', () =>
      api.GET('/api/v1/operations/{id}', { params: { path: { id } } }).then(
        ({ data }) => data ?? null,
        () => null,
      ),
    );
    for (const { title, detail } of operation.steps) {
      const line = detail ? `${title}: ${detail}` : title;
      if (!printed.has(line)) print(`Data          ${line}`);
      printed.add(line);
    }
    if (operation.state !== 'running') return operation;
    await sleep(POLL_MS);
  }
}

/**
 * The manager installs packages only while it restores data. This installs those that the node needs afterwards, or in
 * a cluster without data. Returns whether any was missing.
 */
async function installMissingPackages(api: ApiClient, id: string, print: PrintLine): Promise<boolean> {
  const params = { path: { id } };
  const { missingPackages } = unwrap(await api.GET('/api/v1/nodes/{id}', { params })).body.status;
  if (missingPackages.length === 0) return false;
  const answer = await api.POST('/api/v1/nodes/{id}/install-packages', { params });
  // The manager's own installation has ended meanwhile, so nothing is missing.
  if (answer.error?.code === 'conflict') return false;
  print(`Packages      installing ${missingPackages.join(', ')}`);
  await finish(api, unwrap(answer).body);
  return true;
}

async function waitForServices(api: ApiClient, nodeId: string, print: PrintLine): Promise<Health> {
  for (let deadline = Date.now() + STARTUP_MS; ;) {
    const health = unwrap(await api.GET('/api/v1/health')).body;
    if (listOutages(health).length === 0 || Date.now() > deadline) return health;
    await sleep(5 * POLL_MS);
    // A node reports some packages as missing only once it has the files that need them.
    if (await installMissingPackages(api, nodeId, print)) deadline = Date.now() + STARTUP_MS;
  }
}
