import { findException } from '../../manual/exceptions.js';
import { guideCommand, listCommands, listGuides } from '../../shared/guides.js';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { CA_FILE, type Chapter, type Installation, runSteps } from '../../../lab/src/install/installation.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { untilSucceeds } from '../../../lab/src/install/until-succeeds.js';

/** The ports of Debian's own FTP, mail, DNS, etcd and MariaDB services, which the guides turn off. */
const DEBIAN_PORTS = [21, 25, 53, 110, 143, 2379, 3306, 11_333];

/** Lists the distinct commands that the tier `manual` leaves to this chapter, in the order of the guides. */
function listLines(matches: (line: string) => boolean): string[] {
  const own = listGuides()
    .flatMap(listCommands)
    .filter((one) => findException(one)?.runBy === 'install/chapters/guides.ts');
  const lines = [...new Set(own.map(({ command }) => command))].filter(matches);
  expect(lines.length > 0, 'the guides have no command for this step');
  return lines;
}

const isCli = (line: string): boolean => line.startsWith('directorate ');
const isSetup = (line: string): boolean => line.startsWith('directorate-setup');
const installsManager = (line: string): boolean => /^apt install \.\/.*manager/.test(line);

async function installMissingPackages({ manager, nodes: [node] }: Installation): Promise<void> {
  await manager.run(`directorate nodes update ${node.name} --roles director,app-server,dns`);
  await manager.run('directorate addresses add 10.77.0.53');
  // Without Knot and IPVS, there is no success to wait for.
  await manager.run(
    guideCommand('dns.md', 'directorate dns services add', { '192.0.2.53': '10.77.0.53', ' --wait': '' }),
  );
  await untilSucceeds(manager, `directorate nodes show ${node.name} | grep 'Missing packages.*knot'`);
  for (const line of listLines(isCli)) await manager.run(line);
  expectEqual(
    await node.run('systemctl show -P ActiveState,UnitFileState knot'),
    'inactive\ndisabled\n',
    "Debian's Knot",
  );
  await untilSucceeds(node, 'ss -Hulnp sport = 53 | grep knotd');
  // A director without IPVS would be in the way of later chapters.
  await manager.run('directorate dns services remove main && directorate addresses remove 10.77.0.53');
  await manager.run(`directorate nodes update ${node.name} --roles app-server --confirm ${node.name}`);
}

async function expectDebianServicesOff(node: Machine): Promise<void> {
  const filter = DEBIAN_PORTS.map((port) => `sport = ${port}`).join(' or ');
  expectEqual(await node.run(`ss -Htlnp '${filter}'`), '', "listeners of Debian's own services");
}

async function prepareNode(installation: Installation): Promise<void> {
  const [, node] = installation.nodes;
  await node.receive(installation.package('runtime', 'agent'));
  // One node gets the packages of all guides, so that a conflict between two guides makes apt fail.
  await node.run(`echo 'APT::Get::Remove "false";' >/etc/apt/apt.conf.d/90keep`);
  for (const line of listLines((one) => !isCli(one) && !isSetup(one) && !installsManager(one))) await node.run(line);
  await expectDebianServicesOff(node);
  await node.shutDown();
  await node.boot();
  await untilSucceeds(node, 'directorate-agent status | grep "connected to"');
  await expectDebianServicesOff(node);
}

async function setUpManagers({ grounds }: Installation): Promise<void> {
  const host = await Machine.make('fresh', '10.77.0.3', grounds.base);
  await host.receive(grounds.packages);
  for (const setup of listLines(isSetup)) {
    const [, address = host.address] = /--quorum-ip (\S+)/.exec(setup) ?? [];
    await host.run(`ip address flush dev eth0 && ip address add ${address}/24 dev eth0`);
    for (const line of listLines(installsManager)) await host.run(line);
    const output = await host.run(setup);
    const [, password] = /one-time password (\S+)/.exec(output) ?? [];
    expect(password !== undefined, `${setup} printed no password: ${output}`);
    await host.run(`directorate --url https://${address}:7443 --ca-file ${CA_FILE} login`, { stdin: `${password}\n` });
    await host.run('apt purge directorate-manager');
  }
  await host.cutPower();
}

export const guides: Chapter = {
  name: 'guides',
  about: "the guides' commands that need apt or systemd",
  isByName: true,
  run: runSteps({
    'an agent installs a missing package, and runs its program': installMissingPackages,
    "the packages of all guides fit on one node, and Debian's services stay off after a reboot": prepareNode,
    'each form of directorate-setup makes a manager that accepts a login': setUpManagers,
  }),
};
