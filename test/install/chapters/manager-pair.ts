import { fileURLToPath } from 'node:url';
import type { Schemas } from '#libs/api-client';
import { BOARD_USER } from '../../shared/servers/redfish-board.js';
import { eventually, expectEqual, waitUnless } from '../../../lab/src/checks/expect.js';
import { CA_FILE, type Chapter, type Installation, PASSWORD } from '../../../lab/src/install/installation.js';
import { type Machine, SWITCH_ADDRESS, visitor } from '../../../lab/src/install/machine.js';

export const QUORUM_IP = '10.77.0.5';
const BOARD = fileURLToPath(new URL('../../scenarios/programs/board.js', import.meta.url));
const SMS_PASSWORD = 'secret-8';
const NIGHTLY = 'systemctl start directorate-backup directorate-init';

const until = (what: string, look: () => Promise<unknown>): Promise<unknown> =>
  eventually(what, 90_000, () => look().then(() => true), 3000);

const logIn = (machine: Machine): Promise<unknown> =>
  until(`${machine.name} logs in at the quorum IP`, () =>
    machine.run(`directorate --url https://${QUORUM_IP}:7443 --ca-file ${CA_FILE} login`, { stdin: `${PASSWORD}\n` }),
  );

export const untilPair = (state: Schemas['ManagerPairView']['status']['state'], holder: Machine): Promise<unknown> =>
  until(`the pair is ${state} on ${holder.name}`, async () => {
    const text = await holder.run('directorate manager-pair status -o json');
    const { status } = JSON.parse(text) as Schemas['ManagerPairView'];
    const isHeld = status.members.every((one) => (one.state === 'active') === (one.name === holder.name));
    waitUnless(status.state === state && isHeld, text);
  });

export async function found(installation: Installation): Promise<void> {
  const {
    manager: first,
    nodes: [second],
  } = installation;
  await first.receive(installation.package('agent'));
  await second.receive(installation.package('cli', 'manager'));
  await Promise.all([
    first.run('apt install ./directorate-agent_*.deb etcd-server fence-agents'),
    second.run('apt install ./directorate-{cli,manager}_*.deb etcd-server'),
  ]);
  for (const machine of [first, second]) await machine.run('systemctl disable --now etcd');
  const [key = ''] = /dk1\.\S+/.exec(await first.run('directorate-agent setup')) ?? [];
  await first.run(`directorate nodes add '${key}' --roles standby --name ${first.name} --wait`);
  await second.answer('directorate-setup', ['spare', '', '']);
  await first.run(`directorate manager-pair setup ${first.name} ${second.name} --quorum-ip ${QUORUM_IP}`);
  await logIn(first);
  await untilPair('protected', first);
  await logIn(second);
}

async function testFence({ manager, nodes: [{ name }] }: Installation): Promise<void> {
  const board = await visitor.spawn([process.execPath, BOARD, SWITCH_ADDRESS, '443', '/run/switched-off'], {});
  try {
    const device = `--host ${SWITCH_ADDRESS} --user-name ${BOARD_USER.userName} --insecure`;
    await manager.run(`directorate redundancy set-fence ${name} ${device}`, { stdin: `${BOARD_USER.password}\n` });
    await until('the fence device answers', () => manager.run(`directorate redundancy test-fence ${name}`));
  } finally {
    await board.kill('SIGKILL');
  }
}

export async function addWitnessAndGateway({ manager, nodes: [, third] }: Installation): Promise<void> {
  await third.run('apt install etcd-server && systemctl disable --now etcd');
  await manager.run(`directorate nodes update ${third.name} --roles app-server,witness,sms`);
  await manager.run('directorate sms accounts add shop --senders Shop', { stdin: `${SMS_PASSWORD}\n` });
  await manager.run('directorate sms links add own --loopback && directorate sms routes add all --links own');
  await until('three vote', async () => {
    const text = await manager.run('directorate redundancy status -o json');
    const { voters } = (JSON.parse(text) as Schemas['RedundancyView']).status;
    waitUnless(voters.filter(({ reason }) => reason === null).length === 3, JSON.stringify(voters));
  });
  await sendSms(third);
  await third.run('pgrep --uid etcd && pgrep --uid directorate-sms');
}

export const sendSms = (gateway: Machine): Promise<unknown> =>
  until('the gateway takes a message', () =>
    gateway.run(`curl -fsS --user shop:${SMS_PASSWORD} http://${gateway.address}:9180/messages --json @-`, {
      stdin: JSON.stringify({ to: '+447700900123', text: 'Hello' }),
    }),
  );

async function runTimers({ manager, nodes: [second] }: Installation): Promise<void> {
  for (const machine of [manager, second]) {
    await machine.run(`rm -f /var/lib/directorate/backups/*; ${NIGHTLY} && ls /var/lib/directorate/backups/*.backup`);
    await machine.run('directorate-manager doctor >&2');
  }
}

async function losePower({ manager: first, nodes: [second, third] }: Installation): Promise<void> {
  await first.cutPower();
  await untilPair('unprotected', second);
  await sendSms(third);
  await first.boot();
  await untilPair('protected', second);
}

async function restartAgent({ nodes: [second] }: Installation): Promise<void> {
  const readEpochs = async (): Promise<number[]> => {
    const { items } = JSON.parse(await second.run('directorate redundancy roles -o json')) as {
      items: Schemas['WriterRoleView'][];
    };
    return items.map(({ epoch }) => epoch);
  };
  const before = await readEpochs();
  await second.run('systemctl restart directorate-agent');
  await until('the new agent resumes the role', () =>
    second.run('journalctl -u directorate-agent | grep "kept while the agent restarted"'),
  );
  await untilPair('protected', second);
  expectEqual(await readEpochs(), before, 'the epochs');
}

async function stopAgent({ manager: first, nodes: [second] }: Installation): Promise<void> {
  await second.run('systemctl stop directorate-agent');
  await untilPair('unprotected', first);
  await second.run('systemctl restart directorate-redis directorate-manager directorate-agent');
  await untilPair('protected', first);
}

async function retire({ manager: first, nodes: [second] }: Installation): Promise<void> {
  await first.run('directorate manager-pair remove');
  await untilPair('standalone', first);
  await until('the former standby rests', () => second.run('! ss -Hltn sport 7432 | grep .'));
  for (const machine of [first, second]) await machine.run(NIGHTLY);
}

async function purge({ nodes: [second] }: Installation): Promise<void> {
  await second.run('apt purge directorate-manager');
  expectEqual(await second.run('cd /var/lib && echo directorate*/*'), 'directorate/agent\n', 'what is left');
}

const STEPS = {
  'two machines found a pair': found,
  'a fence device is tested': testFence,
  'a third machine votes and takes SMS, each as a user of its own': addWitnessAndGateway,
  'both managers make backups, and their doctors find no fault': runTimers,
  'the holder loses power, and returns as the standby': losePower,
  "the holder's agent restarts, and the role stays": restartAgent,
  "the holder's agent stops, and the role moves": stopAgent,
  'the pair ends, and the timers of both go on without a fault': retire,
  'the former standby is purged': purge,
};

export const managerPair: Chapter = {
  name: 'manager-pair',
  about: 'a manager pair with voters, a fence device and an SMS gateway, from its founding to its purge',
  isByName: true,
  async run(installation, measure) {
    for (const [what, step] of Object.entries(STEPS)) {
      await step(installation);
      measure(what);
    }
  },
};
