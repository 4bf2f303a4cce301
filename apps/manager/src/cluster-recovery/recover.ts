import { DomainError } from '#libs/errors';
import { ownerOf } from '#libs/installation';
import { type AdaptedRecord, readRecoveryRecord, writeRecoveryRecord } from '../installation/recovery-record.js';
import { panelUrl } from '../setup/cluster-name.js';
import { withOwnApi } from '../setup/cluster-spec.js';
import { createJoinOffer } from '../setup/own-agent.js';
import { logRootIn } from '../setup/root-login.js';
import { ONLY_EMPTY, setUpQuietly } from './empty-host.js';
import { recoverManager, type Recovery } from './recover-manager.js';
import { recoverNode } from './recover-node.js';

/** Rebuilds a cluster on this host, or continues an interrupted attempt. Throws unless all of its data is back. */
export async function recover(recovery: Recovery): Promise<void> {
  const { site, options, terminal, print } = recovery;
  const begun = await readRecoveryRecord(site);
  if (begun === null || begun.stage === 'loading') {
    const record = await recoverManager(recovery).finally(() => terminal?.close());
    if (record === null) print('\nThis was a dry run. Nothing was recovered.');
    else await startCluster(recovery, record);
    return;
  }
  assertSameRecovery(recovery, begun);
  if (begun.stage === 'finished') {
    print('The recovery on this host has already finished.');
    return;
  }
  print('An earlier recovery on this host is unfinished. It continues with the addresses that were chosen then.');
  // An earlier day is the way around a damaged backup of a site.
  if (!options.isDryRun) await startCluster(recovery, { ...begun, day: options.day ?? begun.day });
}

function assertSameRecovery({ kit, options }: Recovery, { clusterId, isRehearsal }: AdaptedRecord): void {
  if (clusterId !== kit.clusterId)
    throw new DomainError('conflict', 'Another cluster was recovered on this host.', { hint: ONLY_EMPTY });
  if (isRehearsal === options.isRehearsal) return;
  throw new DomainError('conflict', `This host has ${isRehearsal ? 'a rehearsal' : 'the real cluster'}.`, {
    hint: `To continue, ${isRehearsal ? 'add' : 'leave out'} --rehearse. ${ONLY_EMPTY}`,
  });
}

async function startCluster({ site, print }: Recovery, record: AdaptedRecord): Promise<void> {
  const { topology, quorumIp, isRehearsal } = record;
  print('\nManager       starting');
  const config = await setUpQuietly(site, { topology, quorumIp });
  const owner = await ownerOf(site.stateDir);
  print(`Panel         ${panelUrl(config, quorumIp)}: log in with your former password`);
  await logRootIn(site, { config, owner, quorumIp }, print);
  const { key } = await createJoinOffer(site);
  await withOwnApi(config, owner, site.now(), (api) => recoverNode(api, key, record, print));
  await writeRecoveryRecord(site, { ...record, stage: 'finished' });
  print(
    isRehearsal
      ? `\nThe rehearsal has succeeded. Check the sites at ${quorumIp}, and then erase this host.`
      : '\nThe cluster is recovered. To add a second server, use "directorate ha enable".',
  );
  for (const note of record.notes) print(`- ${note}`);
}
