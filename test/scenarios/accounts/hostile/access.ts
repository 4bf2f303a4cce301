import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { AGENT_PORT, LOAD_PATH, type RecoveryKit } from '#libs/contracts';
import { nodeServerName } from '#libs/pki';
import { eventually, expect, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import { SiteClient } from '../../../shared/clients/site-client.js';
import { APP_SERVERS, SITES_ADDRESS } from '../../sites/hosting-cluster.js';
import { openShell } from '../../sites/shell/open-shell.js';
import { DIRECTOR, member } from '../../support/machines.js';
import type { Attempts, Stage } from './customer.js';
import { PASSWORD, User } from './user.js';

/** An SMS gateway, which the last attempt removes. */
export const GATEWAY = member('gateway', 40, 'sms', 'host');
export const ADMINER_DOMAIN = 'adminer.hosting.example';
const REMOVAL_MS = 300_000;
const [FIRST] = APP_SERVERS;
const MARKER = 'only root may read this';

async function checkGrant({ cluster }: Stage): Promise<void> {
  const { nodes } = cluster;
  await nodes.run(DIRECTOR, 'sh', '-c', `umask 077; echo '${MARKER}' >/run/private`);
  await cluster.create('/virtual-services', {
    name: 'shop',
    spec: { protocol: 'tcp', address: SITES_ADDRESS, port: 8000 },
  });
  await cluster.cli('servers', 'add', 'shop', '--node', FIRST.name);
  const [holder, operator] = [
    await User.add(cluster, 'holder', 'viewer'),
    await User.add(cluster, 'operator', 'operator'),
  ];
  await cluster.cli('users', 'grant', 'holder', '--service', 'shop');
  const setCheck = (check: object): string[] => ['services', 'update', 'shop', '--check-spec', JSON.stringify(check)];
  await holder.run(...setCheck({ kind: 'tcp' }));
  const checks = [
    { kind: 'file', file: '/run/private', expect: 'another text' },
    { kind: 'program', argv: ['/usr/bin/id'], user: 'daemon' },
  ];
  for (const check of checks) {
    for (const user of [holder, operator]) await user.expectRefused(/admin/, ...setCheck(check));
    await cluster.cli(...setCheck(check), '--wait');
    const { output } = await holder.attempt('services', 'probe', 'shop', `${FIRST.ipv4}:8000`);
    expect(output.includes('allowed-checks') && !output.includes(MARKER), `the probe of a ${check.kind}: ${output}`);
  }
  await cluster.cli('services', 'remove', 'shop', '--wait');
}

async function checkRemovedLogin({ cluster, bert }: Stage): Promise<void> {
  const { api } = cluster.nodes;
  const saveLogin = (password: string) =>
    api.send('POST', `/accounts/${bert.accountId}/logins`, { name: 'former', password });
  await saveLogin(PASSWORD);
  const former = await User.logIn(cluster, 'former');
  const parent = await former.addToken('parent', 1);
  const child = await parent.holder.addToken('child', 366);
  expect(child.expiresAt <= parent.expiresAt, `a token of one day has made one that lasts until ${child.expiresAt}`);
  await child.holder.run('files', 'list', bert.name, 'html');

  const adminer = new SiteClient(cluster, ADMINER_DOMAIN, FIRST.ipv4);
  const token = /#(\S+)/.exec(await former.run('databases', 'open', bert.name, bert.name))?.[1] ?? '';
  await adminer.submit('/', { token });
  const openDatabase = async (): Promise<number> =>
    (await adminer.request(`/${bert.name}/?username=${bert.name}&db=${bert.name}`)).status;
  expect((await openDatabase()) === 200, 'Adminer does not open');

  await saveLogin(`another-${PASSWORD}`);
  for (const user of [former, parent.holder, child.holder])
    await user.expectRefused(/./, 'files', 'list', bert.name, 'html');
  await eventually('the session of Adminer to end', REMOVAL_MS, async () => (await openDatabase()) === 403, 2000);
}

async function checkRemovedKey({ cluster, bert }: Stage): Promise<void> {
  const ssh = await openShell(cluster, bert.site);
  const state = { hasEnded: false };
  void ssh
    .run('touch logged-in; sleep 600')
    .catch(() => undefined)
    .finally(() => (state.hasEnded = true));
  await eventually('the login', PATIENCE_MS, async () => (await bert.runShell('ls')).includes('logged-in'));
  expect(!state.hasEnded, 'the session has ended too early');
  await bert.user.run('sites', 'upload-accounts', 'remove', bert.name, 'owner', '--wait');
  // The client's own time limit is two minutes, and must not be what ends the session.
  await eventually('the open shell to end', 60_000, () => Promise.resolve(state.hasEnded));
}

async function checkRemovedNode({ cluster }: Stage): Promise<void> {
  const { nodes, client, directory } = cluster;
  const [identityFile, kitFile] = [join(directory, 'gateway.pem'), join(directory, 'kit.json')];
  const identity = await readFile(join(nodes.agent(GATEWAY).folder, 'identity.json'), 'utf8');
  const {
    clusterId = '',
    certificatePem,
    keyPem,
  } = (JSON.parse(identity) as { member: Record<string, string> }).member;
  await writeFile(identityFile, `${certificatePem}\n${keyPem}`);
  await cluster.cli('nodes', 'update', GATEWAY.name, '--roles', 'sms,storage');
  await cluster.cli('backups', 'kit', kitFile);
  const { location, password } = JSON.parse(await readFile(kitFile, 'utf8')) as RecoveryKit & {
    location: { path: string };
  };
  const agent = `${nodeServerName(nodes.nodeId(FIRST), clusterId)}:${AGENT_PORT}`;
  const uses = {
    certificate: [
      'curl',
      '-sfk',
      '--cert',
      identityFile,
      '--resolve',
      `${agent}:${FIRST.ipv4}`,
      `https://${agent}${LOAD_PATH}`,
    ],
    password: [
      'env',
      `RESTIC_PASSWORD=${password}`,
      'restic',
      '--no-cache',
      '--no-lock',
      '-r',
      `${location.path}/main`,
      'snapshots',
    ],
  };
  const works = async (argv: string[]): Promise<boolean> =>
    (await client.exec(argv, { timeoutMs: PATIENCE_MS })).exitCode === 0;
  for (const [name, argv] of Object.entries(uses)) expect(await works(argv), `the ${name} of a member does not work`);
  await eventually('the node to get the password', PATIENCE_MS, async () =>
    (await readFile(join(nodes.agent(GATEWAY).folder, 'machine-state.json'), 'utf8')).includes(password),
  );

  await nodes.powerOff(GATEWAY);
  await cluster.cli('nodes', 'remove', GATEWAY.name, '--force', '--confirm', GATEWAY.name, '--wait');
  for (const [name, argv] of Object.entries(uses))
    await eventually(
      `the ${name} of the removed node to be refused`,
      REMOVAL_MS,
      async () => !(await works(argv)),
      5000,
    );
  await eventually('a backup with the new password', PATIENCE_MS, async () => {
    const { kitDownloadedAt } = await nodes.api.get<Schemas['BackupDestinationView']>('/backup-destination');
    waitUnless(kitDownloadedAt === null, 'the admin is not asked for a new kit');
    return (await cluster.cli('backups', 'create', 'anna', '--wait')) !== '';
  });
}

export const ACCESS: Attempts = {
  'a grant on a service reads no file and runs no program on the director': checkGrant,
  'a new password ends the session, the tokens, their tokens and Adminer': checkRemovedLogin,
  'removing an upload account ends its open shell': checkRemovedKey,
};

export const REMOVED_NODE: Attempts = {
  'a removed node loses its certificate and the password of the backups': checkRemovedNode,
};
