import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import type { RecoveryKit } from '#libs/contracts';
import { formatSize } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { asOwnerOf, ownerOf } from '#libs/installation';
import { parseJoinKey } from '#libs/join-key';
import { ManagerAddresses } from '../fleet/cluster/manager-addresses.js';
import { quorumIpCandidates } from '../fleet/cluster/quorum-ip.js';
import { storageSpace } from '../fleet/cluster/storage-space.js';
import { init } from '../init/init.js';
import { type AdaptedRecord, writeRecoveryRecord } from '../installation/recovery-record.js';
import type { Site } from '../installation/site.js';
import { MANAGER_UNIT, REDIS_UNIT, systemctl, TIMERS } from '../installation/units.js';
import { forgetPassword } from '../setup/first-log-in.js';
import { createJoinOffer } from '../setup/own-agent.js';
import type { PrintLine } from '../setup/print-line.js';
import { decideCluster, type Terminal } from '../setup/questions.js';
import { renewCredentials } from '../manager-backup/repository/renew-credentials.js';
import { forgetFormer, restore, restoreOptOuts } from '../manager-backup/restore/restore.js';
import { restoreSettings } from '../manager-backup/restore/restored-settings.js';
import { adaptDatabase } from './database/adapt-database.js';
import { withTransaction } from './database/transaction.js';
import { assertManagerUnused, ONLY_EMPTY, setUpQuietly, unloadBackup } from './empty-host.js';
import { fetchManagerBackup } from './fetch-backup.js';
import type { RecoverOptions } from './options.js';
import { describePlan, listNotes, type RecoveryPlan } from './plan/describe-plan.js';
import { type LostCluster, readLostCluster } from './plan/lost-cluster.js';
import { decideAddresses } from './plan/new-addresses.js';
import { planOwnAddresses } from './plan/own-addresses.js';
import { refuseSurvivors } from './plan/survivors.js';

export interface Recovery {
  readonly site: Site;
  readonly kit: RecoveryKit;
  readonly options: RecoverOptions;
  /** Null if no questions may be asked. */
  readonly terminal: Terminal | null;
  readonly print: PrintLine;
}

/**
 * Loads the manager's backup, shows the plan, and adapts the database to this host. Nothing is started. Returns null
 * after a dry run. The host is empty again after a dry run and after a failure.
 */
export async function recoverManager(recovery: Recovery): Promise<AdaptedRecord | null> {
  const { site, options, print } = recovery;
  await unloadBackup(site);
  await assertManagerUnused(site);
  const { key, memberOf = null } = await createJoinOffer(site);
  if (memberOf !== null)
    throw new DomainError('conflict', `This host is a node of the cluster ${memberOf}.`, { hint: ONLY_EMPTY });
  const { nodeId } = parseJoinKey(key, site.now());

  const directory = join(site.settingsDir, 'recovery');
  await mkdir(site.settingsDir, { recursive: true });
  await mkdir(directory, { recursive: true, mode: 0o700 });
  try {
    // If no credentials work, the kit stays as it is, and fetching the manager's backup reports the fault.
    const kit = { ...recovery.kit, ...(await renewCredentials(recovery.kit, directory).catch(() => null)) };
    return await loadAndAdapt({ ...recovery, kit }, await fetchManagerBackup(kit, options, directory, print), nodeId);
  } finally {
    await rm(directory, { recursive: true, force: true });
    await unloadBackup(site);
  }
}

async function loadAndAdapt(recovery: Recovery, file: string, nodeId: string): Promise<AdaptedRecord | null> {
  const { site, kit, options, print } = recovery;
  const { clusterId } = kit;
  const config = await setUpQuietly(site, { start: false });
  const owner = await ownerOf(site.stateDir);
  // Not even a reboot may start the manager or its backup before the database is adapted.
  await systemctl(site, 'disable', '--now', MANAGER_UNIT, REDIS_UNIT, ...TIMERS);
  await writeRecoveryRecord(site, { stage: 'loading', clusterId });
  const source = { file, passphrase: null };
  // The opt-outs wait for the confirmation, because undoing the restore would not remove them.
  const { files } = await restore(site, config, { ...source, clusterId }, { skipsOptOuts: true });
  await asOwnerOf(owner, () => init(config, site.now()));

  const cluster = await withTransaction(config, readLostCluster);
  if (!options.isRehearsal) await refuseSurvivors(cluster, files.settings, config);
  const plan = await makePlan(recovery, cluster, config);
  const notes = listNotes(plan);
  for (const line of describePlan(plan)) print(line);
  for (const note of notes) print(`Note          ${note}`);
  if (options.isDryRun) return null;
  await confirm(recovery);

  await restoreOptOuts(config, source);
  await restoreSettings(site, owner, files.settings);
  await adaptDatabase(config, kit, plan, { nodeId, addresses: new ManagerAddresses(config).list() });
  const { isRehearsal, day, topology } = options;
  const choices = { isRehearsal, day, topology, quorumIp: plan.quorumIp, roles: plan.cluster.roles };
  const record: AdaptedRecord = { stage: 'adapted', clusterId, ...choices, notes };
  await writeRecoveryRecord(site, record);
  await forgetFormer(config);
  await forgetPassword(site);
  return record;
}

async function makePlan(
  { options, terminal }: Recovery,
  cluster: LostCluster,
  config: ManagerConfig,
): Promise<RecoveryPlan> {
  const { isRehearsal, topology } = options;
  const space = await storageSpace(config.stateDir);
  if (space !== null && space.freeBytes < cluster.fileBytes) {
    const [needed, free] = [cluster.fileBytes, space.freeBytes].map(formatSize);
    throw new DomainError(
      'capacity',
      `The files of the sites need ${needed}, but ${space.path} has only ${free} free.`,
      {
        hint: 'Mount a larger disk at /var/lib, or use another host. The databases need further space there.',
      },
    );
  }
  const own = new ManagerAddresses(config).list();
  const answers = { name: cluster.name, topology, quorumIp: options.quorumIp, settings: new Map<string, string>() };
  const { quorumIp } = await decideCluster(answers, {}, quorumIpCandidates(own, new Set()), terminal);
  const moves = isRehearsal
    ? new Map<string, string>()
    : await decideAddresses(
        cluster,
        options.addresses,
        own.toSorted((one, other) => Number(other.address === quorumIp) - Number(one.address === quorumIp)),
        terminal,
      );
  // A rehearsal treats the old node addresses as its own.
  const inherited = cluster.addresses.filter(({ use }) => isRehearsal && use === 'node address');
  const ownAddresses = [quorumIp, ...[...own, ...inherited].map(({ address }) => address)];
  return { cluster, moves, atOwnAddresses: planOwnAddresses(cluster, moves, ownAddresses), quorumIp, isRehearsal };
}

async function confirm({ options, terminal }: Recovery): Promise<void> {
  if (options.isConfirmed) return;
  const answer = (await terminal?.prompt('\nCarry out this plan? (yes or no)', 'no')) ?? '';
  if (!/^y(es)?$/i.test(answer.trim()))
    throw new DomainError('invalid-input', 'Nothing was recovered.', { hint: 'To accept the plan, add --yes.' });
}
