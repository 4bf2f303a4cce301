import { eventually, expect, expectEqual, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import { type Chapter, type Installation, runSteps } from '../../../lab/src/install/installation.js';
import { type Machine, SWITCH_ADDRESS, visitor } from '../../../lab/src/install/machine.js';
import { Visits } from '../../../lab/src/install/visits.js';

const SHARED_IP = '10.77.0.82';
const ALIAS = '10.77.0.83';
const OFFICE = `${ALIAS}:8080`;
const HEALTH_PAGE = '/.well-known/directorate/health';
/** systemd would expand or split this text if it were passed on unescaped. */
const ODD_TEXT = '$HOME ${HOME} %n "a\\b" `c`';
const LIMIT_MS = 180_000;

const until = (what: string, look: () => Promise<unknown>): Promise<unknown> =>
  eventually(what, LIMIT_MS, () => look().then(() => true), 1000);
const fetchText = async (url: string): Promise<string> =>
  (await visitor.exec(['curl', '--silent', '--max-time', '10', url])).stdout;
const pidOf = async (machine: Machine, program: string): Promise<string> =>
  (await machine.run(`systemctl show --value --property MainPID 'directorate-${program}-*'`)).trim();
const hasSharedIp = async (machine: Machine): Promise<boolean> =>
  (await machine.run('ip -brief address show dev eth0')).includes(`${SHARED_IP}/`);
/** The manager refuses a handover between directors without IPVS, so the other director's keepalived is ended instead. */
const moveSharedIp = (from: Machine, to: Machine): Promise<unknown> =>
  until(`${to.name} has the virtual IP`, async () => {
    if (await hasSharedIp(from)) await from.run(`systemctl kill 'directorate-keepalived-*'`);
    await sleep(2000);
    waitUnless(await hasSharedIp(to), `${from.name} has it`);
  });
/** Replaces a file as dpkg does. */
const replace = (machine: Machine, path: string): Promise<string> =>
  machine.run(`cp -a ${path} ${path}.new && mv ${path}.new ${path}`);

/** Adds a service to the catalogue that answers with the node's name. It ends unless its input arrives unchanged. */
async function addOffice(machine: Machine): Promise<void> {
  const program = `if (process.argv[1] !== process.env.ODD) process.exit(3);
    require('http').createServer((_, response) => response.end('${machine.name}\\n')).listen(8080)`;
  const argv = ['/usr/local/bin/office', '-e', program, ODD_TEXT];
  await machine.run('cp /usr/lib/directorate/runtime/node /usr/local/bin/office');
  await machine.run('mkdir -p /etc/catalogue && cat >/etc/catalogue/office.json', {
    stdin: JSON.stringify({ name: 'office', argv, env: { ODD: ODD_TEXT } }),
  });
  await machine.run('echo DIRECTORATE_AGENT_SERVICES_DIR=/etc/catalogue >>/etc/default/directorate-agent');
  await machine.run('systemctl restart directorate-agent');
}

async function setUp(installation: Installation): Promise<void> {
  const { manager, nodes } = installation;
  const [node] = nodes;
  await manager.receive(installation.package('agent'));
  await manager.run('apt install ./directorate-agent_*.deb');
  await node.run('apt install needrestart');
  for (const machine of [manager, node]) {
    await machine.run('apt install etcd-server && systemctl disable --now etcd');
    await machine.run(`ip route add default via ${SWITCH_ADDRESS}`);
    await addOffice(machine);
  }
  const [key = ''] = /dk1\.\S+/.exec(await manager.run('directorate-agent setup')) ?? [];
  await manager.run(`directorate nodes add '${key}' --roles standby --name ${manager.name} --wait`);
  await manager.run(`directorate nodes update ${node.name} --roles director,app-server,standby`);
  await manager.run(`directorate nodes update ${manager.name} --roles director,standby`);
  await manager.run('directorate director-settings update --failover on');
  await manager.run(`directorate addresses add ${SHARED_IP} --prefix-length 24`);
  // Containers cannot mount NFS, so the site only makes the agent run nginx.
  await manager.run(`directorate stores add main --server ${SWITCH_ADDRESS} --path /www`);
  await manager.run('directorate sites add shop.example --user shop --no-php');
  const identity = `--identity office --node ${node.name} --addresses ${ALIAS} --services office`;
  await manager.run(`directorate redundancy-groups add office ${identity} --standbys ${manager.name}`);
  await Visits.untilAnswered(OFFICE);
  await until('a director has the virtual IP', async () => {
    waitUnless((await hasSharedIp(node)) || (await hasSharedIp(manager)), 'none has it');
  });
}

async function checkUnits({ nodes: [node] }: Installation): Promise<void> {
  for (const program of ['nginx', 'keepalived', 'etcd', 'service-office']) {
    await until(`${program} has a unit`, async () => waitUnless(/^[1-9]\d*$/.test(await pidOf(node, program)), 'none'));
  }
  await node.run('systemctl restart directorate-shutdown');
  const health = await fetchText(`http://${node.address}${HEALTH_PAGE}`);
  expect(health !== '' && !health.includes('shutting down'), `a restart of the unit has drained the node: ${health}`);
  expectEqual(await fetchText(`http://${OFFICE}/`), `${node.name}\n`, 'who serves the identity');
}

async function updatePrograms({ manager, nodes: [node] }: Installation): Promise<void> {
  await moveSharedIp(node, manager);
  await until('keepalived runs', () => node.run('pgrep keepalived'));
  const before = { nginx: await pidOf(node, 'nginx'), keepalived: await pidOf(node, 'keepalived') };
  const visits = await Visits.begin(OFFICE);
  const agent = await node.run('systemctl show --property MainPID directorate-agent');
  for (const path of ['sbin/nginx', 'sbin/keepalived', 'local/bin/office']) await replace(node, `/usr/${path}`);
  await node.run('needrestart -l -r a');
  expectEqual(await node.run('systemctl show --property MainPID directorate-agent'), agent, 'the agent');
  for (const [program, pid] of Object.entries(before)) {
    await until(`${program} is restarted`, async () =>
      waitUnless(!['', '0', pid].includes(await pidOf(node, program)), pid),
    );
  }
  await until('an alarm names the service', () =>
    manager.run(`directorate alarms list -o json | grep 'commands service ${node.name} office'`),
  );
  await node.run(`directorate-agent doctor | grep 'restart needed'`);
  await visits.end();
}

/** The visitor of the site keeps coming for a while after the health page has failed, as behind a slow director. */
async function visitDuringDrain(node: Machine): Promise<void> {
  await until('the health page says that the node shuts down', async () => {
    const health = await fetchText(`http://${node.address}${HEALTH_PAGE}`);
    waitUnless(health.includes('shutting down'), health);
  });
  for (let visit = 1; visit <= 10; visit += 1) {
    expect((await fetchText(`http://${node.address}/`)) !== '', `nginx has stopped before visit ${visit}`);
    await sleep(1000);
  }
}

async function shutDown({ manager, nodes: [node] }: Installation): Promise<void> {
  await moveSharedIp(manager, node);
  await until('keepalived runs', () => manager.run('pgrep keepalived'));
  await manager.run('systemctl stop directorate-manager');
  const whileDraining = async (): Promise<void> => {
    await visitDuringDrain(node);
    await until('the standby serves the identity', async () => {
      waitUnless((await fetchText(`http://${OFFICE}/`)) === `${manager.name}\n`, 'not yet');
    });
  };
  await Promise.all([node.shutDown(), whileDraining()]);
  expect(await hasSharedIp(manager), 'the other director lacks the virtual IP');
  await manager.run('systemctl start directorate-manager');
  await node.boot();
  const journal = await node.run('journalctl --unit directorate-shutdown --output cat');
  expect(journal.includes('ready to shut down') && !journal.includes('Could not'), `the shutdown failed: ${journal}`);
  await until('the history shows a planned move', () =>
    manager.run(`directorate redundancy history office -o json | grep '"handover"'`),
  );
  expectEqual(await node.run('systemctl --failed --no-legend'), '', 'failed units');
}

const STEPS = {
  'two nodes share a virtual IP and an identity': setUp,
  'each program has a unit of its own': checkUnits,
  'updated programs are restarted or reported, and needrestart interrupts nothing': updatePrograms,
  'without the manager, a node drains and hands over before it shuts down': shutDown,
};

export const shutdown: Chapter = {
  name: 'shutdown',
  about: "the units of the agent's programs, updates of these programs, and a clean shutdown",
  isByName: true,
  run: runSteps(STEPS),
};
