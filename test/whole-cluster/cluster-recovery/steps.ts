import { expect, expectEqual, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';
import { guideCommand } from '../../shared/guides.js';
import { type ProviderEvent, sendSms } from '../clients/sms.js';
import { baseOf, outside, RECOVERY_MS, WholeCluster, until } from '../cluster/cluster.js';
import { installServer, installWitness } from '../cluster/install.js';
import { MAILBOX, RECOVERY, ROLE_ADDRESSES, SITE, VIRTUAL_IP } from '../cluster/layout.js';
import { makeHighlyAvailable } from '../cluster/second-server.js';
import { deliverThroughForwarder, fetchPage, OPTED_OUT, SITES } from './customers.js';
import { addArchive, interruptBackup, interruptRestore } from './interruptions.js';
import { viewFromOutside } from './outside-view.js';
import { KIT_FILE, listObjects } from './storage.js';
import { SLIM_RSPAMD } from '../../../lab/src/install/slim-rspamd.js';
import { INSTALL_PHP } from '../../../lab/src/install/grounds.js';

const GUIDE = 'disaster-recovery.md';
const LIMIT = { timeoutMs: 4 * RECOVERY_MS };
const RECOVERED = { sites: RECOVERY.virtualIp, mail: RECOVERY.mailAddress, published: RECOVERY.virtualIp };
const EXAMPLES = {
  '192.0.2.80=198.51.100.80': `${VIRTUAL_IP}=${RECOVERY.virtualIp}`,
  '192.0.2.25=198.51.100.25': `${MAILBOX.server}=${RECOVERY.mailAddress}`,
};

export interface Disaster {
  /** Its token and its CA certificate must work for the recovered cluster too. */
  readonly lost: WholeCluster;
  /** What clients got from the lost cluster. */
  readonly before: Record<string, unknown>;
  readonly provider: readonly ProviderEvent[];
  readonly say: (line: string) => void;
}

async function bootOwnKernel(server: Machine): Promise<void> {
  await server.run('sync');
  await server.installKernel(USER_MODE_LINUX);
}

const readCronTimeMs = async (address: string): Promise<number> =>
  1000 * Number(await fetchPage(address, SITE.name, '/cron.txt'));

export async function rehearse({ lost, before, provider, say }: Disaster, server: Machine): Promise<void> {
  say('  Rehearse the recovery');
  await bootOwnKernel(server);
  const [objects, startedAtMs, providerEvents] = [await listObjects(), Date.now(), provider.length];
  say(
    await server.run(`${guideCommand(GUIDE, 'directorate-manager recover recovery-kit.json --rehearse')} --yes`, LIMIT),
  );
  const nextCronRun = sleep(70_000);
  lost.managerAddress = server.address;
  const addresses = { sites: server.address, mail: server.address, published: VIRTUAL_IP };
  expectEqual(await viewFromOutside(lost, addresses), before, 'what clients get from the rehearsal');

  await server.run('systemctl start directorate-backup');
  await server.refused('directorate backups run --wait');
  for (const address of [VIRTUAL_IP, ...Object.values(ROLE_ADDRESSES), server.address]) {
    const { exitCode } = await outside.exec(['arping', '-f', '-w', '3', '-I', 'br0', address]);
    expectEqual(exitCode === 0, address === server.address, `whether ${address} answers`);
  }
  await nextCronRun;
  expect((await readCronTimeMs(server.address)) < startedAtMs, 'The rehearsal ran a cron job.');
  const binds = provider.slice(providerEvents).filter(({ event }) => event !== 'ended');
  expectEqual(binds, [], 'what the SMS provider saw of the rehearsal');
  expectEqual(await listObjects(), objects, 'the backups after the rehearsal');
  await server.erase();
}

/** The new server has no package but those that the guide installs. It loses power while the data is restored. */
export async function recover(disaster: Disaster): Promise<Machine> {
  const { lost, before, say } = disaster;
  say('  Recover on an empty server, which loses power on the way');
  const server = await Machine.make(RECOVERY.first.name, RECOVERY.first.address, baseOf(lost.grounds));
  await server.receive([...lost.grounds.packages, KIT_FILE]);
  await server.run(SLIM_RSPAMD);
  await server.run(INSTALL_PHP);
  await server.run(guideCommand(GUIDE, 'apt install'));
  await bootOwnKernel(server);
  const command = `${guideCommand(GUIDE, 'directorate-manager recover recovery-kit.json --address', EXAMPLES)} --yes`;
  const isRestoring = 'ls /srv/exported-stores/main/*/html/probe.php >/dev/null 2>&1';
  const untilRestoring = `until ${isRestoring}; do kill -0 $! || { cat log >&2; exit 1; }; sleep 0.3; done`;
  say(await server.run(`${command} >log 2>&1 & ${untilRestoring}; cat log`, LIMIT));
  await server.cutPower();
  await server.boot();
  const output = await server.run(command, LIMIT);
  say(output);
  expect(output.includes('is unfinished'), 'The recovery had finished before the power cut.');

  lost.managerAddress = server.address;
  expectEqual(await viewFromOutside(lost, RECOVERED), before, 'what clients get from the recovered cluster');
  await checkNewWork(disaster);
  return server;
}

async function checkNewWork({ lost, provider }: Disaster): Promise<void> {
  const sinceMs = Date.now();
  for (const site of SITES) await deliverThroughForwarder(RECOVERED.mail, site, 'after-the-recovery');
  await until('the gateway', () => sendSms(RECOVERED.sites, 'after-the-recovery'));
  const refusal = await sendSms(RECOVERED.sites, 'unwanted', OPTED_OUT).catch(String);
  expect(/status 4\d\d/.test(refusal), `An SMS to a number that had opted out was not refused: ${refusal}`);
  await until('the SMS and the cron job', async () => {
    waitUnless(
      provider.some(({ text }) => text === 'after-the-recovery'),
      'The provider has no SMS.',
    );
    waitUnless((await readCronTimeMs(RECOVERED.sites)) > sinceMs, 'The cron job has not run.');
  });
  await lost.cli('backups run --wait');
}

/** The second server gets no backup settings by hand, and must still make the backups once it has taken over. */
export async function pairAgain({ lost, say }: Disaster, first: Machine): Promise<void> {
  say('  Make the recovered server highly available, and cut its power during a backup');
  const { grounds } = lost;
  const [second, witness] = await Promise.all([
    installServer(grounds, RECOVERY.second),
    installWitness(grounds, RECOVERY.witness),
  ]);
  await second.run('directorate-setup --standby');
  await bootOwnKernel(second);
  const cluster = new WholeCluster(grounds, [first, second], witness);
  cluster.managerAddress = first.address;
  await addArchive(first);
  const before = await viewFromOutside(cluster, RECOVERED);
  await makeHighlyAvailable(cluster);
  await cluster.untilProtected();
  await interruptBackup(cluster, first);
  const after = await until('the second server to take over', () => viewFromOutside(cluster, RECOVERED));
  expectEqual(after, before, 'what clients get from the second server');
  await until('the backups of the second server', () => cluster.cli('backups run --wait'));

  say('  Start the first server again, and cut the power of the second during a restore');
  await first.boot();
  await cluster.untilProtected();
  await interruptRestore(cluster, second);
}
