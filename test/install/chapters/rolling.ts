import type { Schemas } from '#libs/api-client';
import { mustRun } from '../../../lab/src/index.js';
import { makeCliArgv } from '../../shared/clients/cli.js';
import { guideCommand, toShellArgv } from '../../shared/guides.js';
import { expect, expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import { CA_FILE, type Chapter, type Installation } from '../../../lab/src/install/installation.js';
import { type Machine, visitor } from '../../../lab/src/install/machine.js';
import {
  buildNextRelease,
  type NextRelease,
  publishFiles,
  publishPackages,
} from '../../../lab/src/install/next-release.js';
import { serveReboots } from '../../../lab/src/install/reboots.js';
import { PROJECT } from '../../../lab/src/install/wishes.js';
import { addWitnessAndGateway, found, QUORUM_IP, sendSms, untilPair } from './manager-pair.js';

const RUN_LIMIT_MS = 1_500_000;
const SETTINGS = '/etc/default/directorate-agent';

/** Runs a command line on the admin's own computer, which is the only one that never reboots. */
type Admin = (line: string) => Promise<string>;

const fromGuide = (words: string): string =>
  guideCommand('maintenance.md', `directorate rolling ${words}`, { 'web-1': 'node-1', 'web-2': 'node-2' });

async function logInAdmin({ manager }: Installation): Promise<Admin> {
  const [token = ''] = /dt_[\w-]+/.exec(await manager.run('directorate-manager token rolling')) ?? [];
  const cli = makeCliArgv(PROJECT, { address: QUORUM_IP, token, caFile: manager.file(CA_FILE) });
  return (line) => mustRun(visitor, toShellArgv(line, cli), { timeoutMs: RUN_LIMIT_MS });
}

async function rebootAll(installation: Installation, admin: Admin, measure: Measure): Promise<void> {
  const [standby, gateway] = installation.nodes;
  const plan = await admin(fromGuide('reboot --dry-run'));
  expect(plan.includes(`manager to ${standby.name}`), `the plan: ${plan}`);
  const rebooted = await serveReboots(installation, admin(fromGuide('reboot --wait')));
  expectEqual(rebooted, [standby.name, gateway.name, installation.manager.name], 'the reboots');
  await untilPair('protected', standby);
  await sendSms(gateway);
  measure('each node has rebooted once, the active manager last');
}

/** Builds `other.deb`, a package of other software, whose installation runs `script`. */
const buildOtherPackage = (machine: Machine, script: string): Promise<string> =>
  machine.run(
    `mkdir -p other/DEBIAN && cat >other/DEBIAN/postinst && chmod 755 other/DEBIAN/postinst &&
    printf 'Package: other\\nVersion: 1\\nArchitecture: all\\nMaintainer: none\\nDescription: none\\n' >other/DEBIAN/control &&
    dpkg-deb --build other`,
    { stdin: `#!/bin/sh\n${script}\n` },
  );

/** Leaves dpkg's database as a power cut does. */
async function interruptDpkg(machine: Machine): Promise<void> {
  await machine.run('rm -rf /root/interrupted');
  await buildOtherPackage(machine, 'if mkdir /root/interrupted; then kill -KILL $PPID; fi');
  await machine.refused('dpkg --install other.deb');
  const refusal = await machine.refused('apt-get install --only-upgrade directorate-agent');
  expect(refusal.includes('dpkg was interrupted'), `apt's refusal: ${refusal}`);
}

/** Holds dpkg's lock as unattended-upgrades does, until the upgrade has had to wait for it. */
async function occupyDpkg(machine: Machine): Promise<void> {
  await buildOtherPackage(
    machine,
    'until grep -qs "Waiting for cache lock" /var/log/directorate-upgrade.log; do sleep 1; done',
  );
  await machine.run('systemd-run dpkg --install /root/other.deb');
}

const readRun = async (admin: Admin): Promise<Schemas['RollingRunView']> =>
  JSON.parse(await admin('directorate rolling status -o json')) as Schemas['RollingRunView'];

/** `machines` are in the expected order of their upgrades. */
async function expectUpgraded(admin: Admin, machines: readonly Machine[], version: string): Promise<void> {
  const { steps } = await readRun(admin);
  expectEqual(
    steps.map(({ name, detail }) => [name, detail]),
    machines.map(({ name }) => [name, `Upgraded to ${version}.`]),
    'the upgrades',
  );
  for (const machine of machines) {
    const installed = (await machine.run(`dpkg-query --show 'directorate-*'`)).trim().split('\n');
    expectEqual(
      installed.filter((line) => !line.endsWith(version)),
      [],
      `old packages on ${machine.name}`,
    );
  }
}

async function expectRefusals(admin: Admin, { directory }: NextRelease): Promise<void> {
  const before = await readRun(admin);
  const refuse = (files: string): Promise<string> =>
    admin(`cd ${directory}; ! directorate rolling upgrade ${files} --wait 2>&1`);
  await admin(`cd ${directory}; head --bytes=-1000 directorate-manager_*.deb >cut.deb`);
  const truncated = await refuse('directorate-{runtime,cli,agent}_*.deb cut.deb');
  expect(truncated.includes('cut.deb is truncated'), `the refusal of a damaged package: ${truncated}`);
  const incomplete = await refuse('directorate-{runtime,cli,agent}_*.deb');
  expect(incomplete.includes('The package directorate-manager for'), `the refusal of an incomplete set: ${incomplete}`);
  expectEqual((await readRun(admin)).id, before.id, 'the latest run');
}

/** Gives apt a dead proxy, an unreachable source, and a pin against Directorate's packages. */
const OBSTRUCT_APT = String.raw`cd /etc/apt
printf 'Acquire::%s::Proxy "http://127.0.0.1:9";\n' http https >apt.conf.d/99obstacle
echo 'deb http://127.0.0.1:9/debian stable main' >sources.list.d/obstacle.list
printf 'Package: directorate-*\nPin: version *\nPin-Priority: -1\n' >preferences.d/obstacle`;

async function upgradeFromManager(installation: Installation, admin: Admin, measure: Measure): Promise<void> {
  const { grounds, manager, nodes } = installation;
  const [active, gateway] = nodes;
  const machines = [manager, ...nodes];
  const release = await buildNextRelease(grounds.packages, 1, 'other');
  await expectRefusals(admin, release);
  measure('a damaged package and an incomplete set are refused');
  // One manager gets the new dependency from its own source, and the other has it half installed.
  await buildOtherPackage(manager, 'true');
  await publishFiles(['other.deb'], manager);
  await interruptDpkg(active);
  for (const machine of machines) await machine.run(OBSTRUCT_APT);
  await gateway.run(`echo malformed >>/etc/apt/sources.list.d/obstacle.list`);
  await gateway.run(`echo 'APT::Default-Release "stable";' >>/etc/apt/apt.conf.d/99obstacle`);
  await admin(`cd ${release.directory}; ${guideCommand('upgrade.md', 'directorate rolling upgrade ./')}`);
  await expectUpgraded(admin, machines, release.version);
  await untilPair('protected', manager);
  const { id } = await readRun(admin);
  const fetchRelease = ({ address }: Machine): Promise<string> =>
    gateway.run(`curl -fsSk https://${address}:7443/apt/${id}/InRelease`);
  expectEqual(await fetchRelease(active), await fetchRelease(manager), "the standby's repository");
  for (const machine of machines) {
    await machine.run(
      `rm /etc/apt/*/*obstacle* && ! grep -r ${id} /etc/apt && test ! -e /var/cache/directorate-upgrade`,
    );
  }
  await sendSms(gateway);
  measure(`each node has got ${release.version} from the manager's repository, which the standby serves too`);
}

async function upgradeFromOwnSources(installation: Installation, admin: Admin, measure: Measure): Promise<void> {
  const { grounds, manager, nodes } = installation;
  const [standby, gateway] = nodes;
  const { version, packages } = await buildNextRelease(grounds.packages, 2, 'other');
  for (const machine of [manager, ...nodes]) await publishPackages(packages, machine);
  await gateway.run(`echo '# edited' >>${SETTINGS}`);
  await interruptDpkg(standby);
  await occupyDpkg(gateway);
  await admin(fromGuide('upgrade --wait'));
  await expectUpgraded(admin, [standby, manager, gateway], version);
  await gateway.run(`grep '# edited' ${SETTINGS}`);
  await gateway.run('grep "Waiting for cache lock" /var/log/directorate-upgrade.log');
  await untilPair('protected', standby);
  await sendSms(gateway);
  measure(`each node has got ${version} from its own apt source, the standby manager first`);
}

async function rebootSome(installation: Installation, admin: Admin, measure: Measure): Promise<void> {
  await admin(fromGuide('reboot --nodes'));
  const rebooted = await serveReboots(installation, admin('directorate rolling status --wait'));
  expectEqual(rebooted, ['node-1', 'node-2'], 'the reboots');
  const status = await admin(fromGuide('status'));
  expectEqual(status.match(/done +Rebooted\./g)?.length, 2, `finished nodes in ${status}`);
  measure('only the named nodes have rebooted');
}

export const rolling: Chapter = {
  name: 'rolling',
  about: "a manager pair and its witness are rebooted, and upgraded from the manager's repository and their own",
  isByName: true,
  async run(installation, measure) {
    const admin = await logInAdmin(installation);
    // The guides advise a long outage tolerance for slow nodes.
    await installation.manager.run('directorate redundancy update --outage-tolerance 20s');
    await found(installation);
    await addWitnessAndGateway(installation);
    measure('the cluster has a manager pair, and a witness that is an SMS gateway');
    for (const step of [rebootAll, upgradeFromManager, rebootSome, upgradeFromOwnSources])
      await step(installation, admin, measure);
  },
};
