/** The host that stands for the servers outside of the cluster that the guides name. Each page starts those it needs. */
import { type LabMachine, mustRun } from '../../lab/src/index.js';

export const OUTSIDE = 'outside';
const NAMES = ['hooks.example.org', 'mail.shop.example', 'nas.example', 'db.example.net'];
export const [CERTIFICATE, KEY] = ['/run/outside.pem', '/run/outside.key'];

export async function createCertificate(machine: LabMachine, address: string): Promise<void> {
  const names = [`IP:${address}`, ...NAMES.map((name) => `DNS:${name}`)].join(',');
  const script = `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${OUTSIDE} \\
    -addext subjectAltName=${names} -keyout ${KEY} -out ${CERTIFICATE}`;
  await mustRun(machine, ['sh', '-ec', script]);
}

/** Makes a machine resolve the names and trust the certificate. The machine must have its own /etc. */
export async function introduceOutside(machine: LabMachine, address: string): Promise<void> {
  const script = `echo '${address} ${NAMES.join(' ')}' >>/etc/hosts
    cat ${CERTIFICATE} >>/etc/ssl/certs/ca-certificates.crt`;
  await mustRun(machine, ['sh', '-ec', script]);
}

/** The machine must have its own /etc. The old file is removed first, because it may be a link to the host's. */
export async function useResolver(machine: LabMachine, address: string): Promise<void> {
  await mustRun(machine, ['sh', '-ec', `rm -f /etc/resolv.conf; echo 'nameserver ${address}' >/etc/resolv.conf`]);
}

/** A script that starts a server in the background, and waits until the server listens on its TCP port. */
export const startServer = (port: number, command: string): string => `${command} &>server-${port}.log </dev/null &
  until ss -Htln sport = ${port} | grep -q .; do kill -0 $! || { cat server-${port}.log; exit 1; }; sleep 0.2; done`;

/** A script that starts an SSH server, and adds its key to root's known hosts under `name`. */
export const startSshServer = (name: string): string => `mkdir -p /run/sshd ~/.ssh
  ssh-keygen -q -t ed25519 -N '' -f ~/${name}.key
  echo "${name} $(cat ~/${name}.key.pub)" >>~/.ssh/known_hosts
  ${startServer(22, `/usr/sbin/sshd -De -f /dev/null -h ~/${name}.key -o 'Subsystem sftp internal-sftp'`)}`;
