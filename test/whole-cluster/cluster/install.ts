import { mkdir, rm, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { type Grounds, PHP_PACKAGES } from '../../../lab/src/install/grounds.js';
import { CA_FILE as CA_ON_MANAGER } from '../../../lab/src/install/installation.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { baseOf, CA_FILE, CLUSTER_DIRECTORY, TOKEN_FILE, WholeCluster } from './cluster.js';
import { SERVER_WITH_TWO_CARDS } from './direct-cable.js';
import { SERVERS, WITNESS } from './layout.js';
import { SLIM_RSPAMD } from '../../../lab/src/install/slim-rspamd.js';

type Host = Pick<Machine, 'name' | 'address'>;

/** rspamd recommends a Redis server. On Debian 13, apt would choose Valkey, which has not been downloaded. */
const SERVER_PACKAGES = `keepalived etcd-server nfs-kernel-server nfs-common quota e2fsprogs drbd-utils nginx-light
  mariadb-server mariadb-backup socat ${PHP_PACKAGES.join(' ')} proftpd-core proftpd-mod-crypto knot
  postfix dovecot-imapd dovecot-pop3d dovecot-lmtpd dovecot-sieve rspamd redis-server msmtp restic adminer`.replaceAll(
  /\s+/g,
  ' ',
);

export async function removeLastRun(): Promise<void> {
  await rm(CLUSTER_DIRECTORY, { recursive: true, force: true });
  await mkdir(CLUSTER_DIRECTORY, { recursive: true });
}

/** Installs the packages on three empty Debian machines. */
export async function installCluster(
  grounds: Grounds,
  say: (line: string) => void,
  packages = grounds.packages,
): Promise<WholeCluster> {
  await removeLastRun();
  say('Install the packages on two servers and a witness');
  const [witness, first, second] = await Promise.all([
    installWitness({ ...grounds, packages }),
    installServer({ ...grounds, packages }, SERVERS[0]),
    installServer({ ...grounds, packages }, SERVERS[1]),
  ]);
  await first.run(`directorate-setup --name main --topology one-nic --quorum-ip ${first.address} --yes`);
  await second.run('directorate-setup --standby');
  await saveCredentials(first);

  say('Boot the servers with a kernel of their own');
  await Promise.all(
    [first, second].map((server) => server.run('sync').then(() => server.installKernel(SERVER_WITH_TWO_CARDS))),
  );
  return new WholeCluster(grounds, [first, second], witness);
}

/** Saves what the test needs to use the API from outside. */
export async function saveCredentials(manager: Machine): Promise<void> {
  const { token } = JSON.parse(await manager.run('directorate-manager token whole-cluster')) as { token: string };
  await writeFile(TOKEN_FILE, token, { mode: 0o600 });
  await writeFile(CA_FILE, await manager.run(`cat ${CA_ON_MANAGER}`));
}

export async function installWitness(
  grounds: Grounds,
  { name, address }: Host = WITNESS,
  { hasManager = false } = {},
): Promise<Machine> {
  const wanted = hasManager ? /^directorate-(runtime|agent|manager|cli)_/ : /^directorate-(runtime|agent)_/;
  const machine = await Machine.make(name, address, baseOf(grounds));
  await machine.receive(grounds.packages.filter((file) => wanted.test(basename(file))));
  await machine.run('apt install ./directorate-*.deb etcd-server && systemctl disable --now etcd');
  return machine;
}

export async function installServer(grounds: Grounds, { name, address }: Host): Promise<Machine> {
  const machine = await Machine.make(name, address, baseOf(grounds));
  await machine.receive(grounds.packages);
  await machine.run(SLIM_RSPAMD);
  await machine.run(`apt install ./directorate-*.deb ${SERVER_PACKAGES}`);
  await machine.run(
    'systemctl disable --now etcd mariadb mariadb.socket proftpd knot postfix dovecot rspamd php$(phpquery -V)-fpm',
  );
  return machine;
}
