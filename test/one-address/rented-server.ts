import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { eventually, waitUnless } from '../../lab/src/checks/expect.js';
import { mustRun } from '../../lab/src/index.js';
import { Machine, makeSwitch, SWITCH_ADDRESS, visitor } from '../../lab/src/install/machine.js';
import type { BootMethod } from '../../lab/src/install/own-kernel.js';
import { SLIM_RSPAMD } from '../../lab/src/install/slim-rspamd.js';
import { USER_MODE_LINUX } from '../../lab/src/install/user-mode-boot.js';
import { INSTALL_STATE } from '../../lab/src/install/wishes.js';
import { fetchWordpressArchive } from '../../lab/src/programs/wordpress-archive.js';
import { guideCommand } from '../shared/guides.js';
import { startTestCa, type TestCa } from '../shared/servers/test-ca.js';
import { type Grounds, INSTALL_PHP } from '../../lab/src/install/grounds.js';

const FIRST_ADDRESS = '10.77.0.11';
export const NEW_ADDRESS = '10.77.0.21';
const IPV6_ADDRESS = '2001:db8::11';
const IPV6_GATEWAY = '2001:db8::100';
export const DOMAIN = 'blog.example';
export const MAIL_HOST = 'mail.hosting.example';
export const ADMINER_HOST = 'db.hosting.example';
export const WEBMAIL_HOST = 'webmail.hosting.example';
const PATIENCE_MS = 300_000;
/** The scripts of PHP's packages start thousands of processes, which is slow in User-Mode Linux. */
export const WITH_APT = { timeoutMs: 2_400_000 };

/** As at many providers, the IPv4 address is a /32, and the gateway is outside of it. */
const renderStanza = (address: string): string =>
  isIPv6(address)
    ? `iface vec0 inet6 static\n  address ${address}/64\n  gateway ${IPV6_GATEWAY}\n`
    : `iface vec0 inet static\n  address ${address}/32\n  gateway ${SWITCH_ADDRESS}\n`;

const WITHOUT_IPV6: BootMethod = {
  ...USER_MODE_LINUX,
  renderCommand: async (...args) => [...(await USER_MODE_LINUX.renderCommand(...args)), 'ipv6.disable=1'],
};

/** Cloud images have systemd-resolved on port 53. Its upstream is the name server of the test's CA. */
const USE_RESOLVED = `apt install systemd-resolved && echo DNS=${SWITCH_ADDRESS}:8053 >>/etc/systemd/resolved.conf &&
  systemctl restart systemd-resolved`;

/** The setup and the agent still install the rest. The units are masked meanwhile, as the agent would do. */
const PREINSTALL = `units='mariadb mariadb.socket postfix dovecot rspamd' && systemctl mask $units &&
  ${INSTALL_PHP} mariadb-server postfix dovecot-{imapd,pop3d,lmtpd,sieve} rspamd &&
  systemctl unmask $units && systemctl disable $units`;

/** Other names must not resolve, or the spam filter would find every sender on its block lists. */
async function pointNamesAt(ca: TestCa, address: string): Promise<void> {
  await ca.changeDns('set-default-ipv4', { ip: '' });
  for (const host of [DOMAIN, `www.${DOMAIN}`, MAIL_HOST, ADMINER_HOST, WEBMAIL_HOST, 'elsewhere.example']) {
    await ca.changeDns('clear-a', { host });
    await ca.changeDns('add-a', { host, addresses: [address] });
  }
}

/** A server as a provider hands it over, with the packages installed. The switch plays the rest of the Internet. */
export class RentedServer {
  address = FIRST_ADDRESS;

  private constructor(
    readonly machine: Machine,
    readonly ca: TestCa,
    /** Holds the files of the clients. */
    readonly directory: string,
    private readonly hasIpv6: boolean,
  ) {}

  static async rent(
    { base, packages }: Grounds,
    { isPreinstalled, hasIpv6 }: { isPreinstalled: boolean; hasIpv6: boolean },
  ): Promise<RentedServer> {
    const wordpress = await fetchWordpressArchive(join(INSTALL_STATE, '..'));
    await makeSwitch();
    await mustRun(visitor, ['ip', 'address', 'add', `${IPV6_GATEWAY}/64`, 'dev', 'br0', 'nodad']);
    const machine = await Machine.make('server', FIRST_ADDRESS, base);
    const ca = await startTestCa(visitor, base.work, { clientAddress: SWITCH_ADDRESS, siteAddress: FIRST_ADDRESS });
    await machine.receive([...packages, wordpress, join(base.work, 'pebble-ca.pem')]);
    await machine.run(`install -D -m 644 -t /srv/imports wordpress.tar.gz && ${SLIM_RSPAMD}`);
    await machine.run(guideCommand('wordpress.md', 'apt install'));
    if (isPreinstalled) await machine.run(PREINSTALL, WITH_APT);
    await machine.installKernel(hasIpv6 ? USER_MODE_LINUX : WITHOUT_IPV6);
    if (!hasIpv6) await machine.run('test ! -e /proc/net/if_inet6');
    const server = new RentedServer(machine, ca, base.work, hasIpv6);
    await machine.run('cat >interfaces && ifdown vec0 && mv interfaces /etc/network && ifup vec0', {
      stdin: server.renderInterfaces(),
    });
    await machine.run(USE_RESOLVED);
    await pointNamesAt(ca, FIRST_ADDRESS);
    return server;
  }

  get addresses(): string[] {
    return this.hasIpv6 ? [this.address, IPV6_ADDRESS] : [this.address];
  }

  /** Runs a `directorate` command as root on the server. */
  cli(words: string, stdin = ''): Promise<string> {
    return this.machine.run(`directorate ${words}`, { stdin, ...WITH_APT });
  }

  async show<T>(words: string): Promise<T> {
    return JSON.parse(await this.cli(`${words} --output json`)) as T;
  }

  /** Repeats a check until it no longer throws. */
  async until(what: string, check: () => Promise<unknown>): Promise<void> {
    await eventually(what, PATIENCE_MS, () => check().then(() => true), 3000);
  }

  untilHealthy(): Promise<void> {
    return this.until('a healthy cluster', async () => {
      const { state, reason } = await this.show<Schemas['HealthView']>('health');
      waitUnless(state === 'up', reason);
    });
  }

  async reboot(): Promise<void> {
    await this.machine.shutDown();
    await this.machine.boot();
  }

  /** The provider gives the server another address. The test's SSH client knows only the first, so it is redirected. */
  async bootAt(address: string): Promise<void> {
    this.address = address;
    await this.machine.run('cat >/etc/network/interfaces', { stdin: this.renderInterfaces() });
    await this.machine.shutDown();
    const redirect = `ip daddr ${FIRST_ADDRESS} tcp dport 22 dnat to ${address}`;
    await mustRun(visitor, [
      'nft',
      `table ip ssh { chain output { type nat hook output priority -100; ${redirect}; }; }`,
    ]);
    await pointNamesAt(this.ca, address);
    await this.machine.boot();
  }

  private renderInterfaces(): string {
    return `auto vec0\n${this.addresses.map(renderStanza).join('')}`;
  }
}
