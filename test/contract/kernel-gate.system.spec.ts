import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { beside, canMakeNamespaces, connectNamespaces, here, ip, ipBatch, run, setUp, tearDown } from './namespaces.js';
import { KernelGate } from '#libs/host';

const ALIASES = ['10.97.0.50', 'fd97::50'];
const FORMER_MAC = '02:00:00:00:00:99';
const OWN = ['10.97.0.2/24', 'fd97::2/64'];
const PATIENCE = { timeout: 20_000 };
const OPEN = 'open 300000';
const FLUSH_TABLES = ['inet', 'arp', 'netdev'].map((family) => `flush table ${family} directorate_gate`).join(';');

const within = async (namespace: string, ...argv: string[]): Promise<string> =>
  (await run('ip', ['netns', 'exec', namespace, ...argv])).stdout;

/** Returns the addresses that answer the neighbouring host. */
async function answering(addresses = ALIASES, from = beside): Promise<string[]> {
  const asked = addresses.map((address) => within(from, 'ping', '-n', '-c', '1', '-W', '0.4', address));
  const answers = await Promise.allSettled(asked);
  return addresses.filter((_, at) => answers[at]?.status === 'fulfilled');
}

/** The addresses of the test network on a device of the gate's node, in the kernel's order. */
const addressesOn = async (device: string): Promise<string[]> =>
  (await within(here, 'ip', 'addr', 'show', 'dev', device)).match(/(10\.97\.|fd97::)\S+/g) ?? [];

const addOwn = (device: string): string[] =>
  OWN.map((address) => `addr add ${address} dev ${device}${address.includes(':') ? ' nodad' : ''}`);
const removeOwn = (device: string): string[] => OWN.map((address) => `addr del ${address} dev ${device}`);

/** Restores the two plain ports that a test has changed. */
async function reconnect(): Promise<void> {
  await ip('-n', here, 'link', 'del', 'br0').catch(() => undefined);
  await ip('-n', beside, 'link', 'del', 'eth0');
  await connectNamespaces();
}

/** By default the addresses last longer than any test, so that a slow machine does not matter. */
function startKeeper(folder: string, lifetimeMs = 600_000): { tell(...orders: string[]): Promise<void>; kill(): void } {
  const argv = [
    'netns',
    'exec',
    here,
    process.execPath,
    join(folder, 'contract.mjs'),
    `${lifetimeMs}`,
    '10.97.0.50/24',
    'fd97::50/64',
  ];
  const child = spawn('ip', argv, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    tell: async (...orders) => {
      for (const order of orders) {
        child.stdin.write(`${order}\n`);
        expect((await lines.next()).value).toBe('done');
      }
    },
    kill: () => void child.kill('SIGKILL'),
  };
}

describe.skipIf(!(await canMakeNamespaces()))(KernelGate.name, { timeout: 60_000 }, () => {
  let folder: string;
  let keeper: ReturnType<typeof startKeeper>;

  beforeAll(async () => {
    folder = await setUp('gate-keeper.ts');
    keeper = startKeeper(folder);
  }, 60_000);
  beforeEach(async () => {
    await keeper.tell('guard', 'shut', 'carry');
    await ip('-n', beside, 'neigh', 'flush', 'all');
  }, 60_000);
  afterAll(async () => {
    keeper.kill();
    await tearDown(folder);
  });

  it('lets its addresses answer only while it is open, and leaves the node’s own addresses alone', async () => {
    await keeper.tell(OPEN, 'guard');
    expect(await answering()).toEqual(ALIASES);
    await keeper.tell('shut');
    expect(await answering([...ALIASES, '10.97.0.2'])).toEqual(['10.97.0.2']);
  });

  it('neither announces a blocked address nor answers neighbour requests for it', async () => {
    const mac = (await within(here, 'cat', '/sys/class/net/eth0/address')).trim();
    const known = async (): Promise<string[]> => {
      const lines = (await within(beside, 'ip', 'neigh')).split('\n').filter((line) => line.includes(mac));
      return ALIASES.filter((alias) => lines.some((line) => line.startsWith(`${alias} `)));
    };
    await answering();
    expect(await known()).toEqual([]);
    for (const alias of ALIASES) {
      await ip('-n', beside, 'neigh', 'replace', alias, 'lladdr', FORMER_MAC, 'dev', 'eth0', 'nud', 'stale');
    }
    await keeper.tell('insist');
    expect(await known()).toEqual([]);
    await keeper.tell(OPEN, 'announce');
    expect(await known()).toEqual(ALIASES);
  });

  it('is closed when the machine resumes from a long pause, before the kernel has counted the lost ticks', async () => {
    await keeper.tell(OPEN);
    expect(await answering()).toEqual(ALIASES);
    await keeper.tell('open-before-pause 300000', 'repair');
    expect(await answering([...ALIASES, '10.97.0.2'])).toEqual(['10.97.0.2']);
    await ip('-n', beside, 'neigh', 'flush', 'all');
    await answering();
    await keeper.tell('insist');
    expect(await within(beside, 'ip', 'neigh')).not.toMatch(/[.:]50 dev eth0 lladdr/);
    await keeper.tell(OPEN);
    await expect.poll(() => answering(), PATIENCE).toEqual(ALIASES);
  });

  describe('with a virtual MAC', () => {
    const [ADDRESS, MAC] = ['10.97.0.50', '02:d4:0a:61:00:32'];
    const askForMacs = async (address: string): Promise<string[]> => {
      const replies = await within(beside, 'arping', '-b', '-c', '1', '-w', '1', '-I', 'eth0', address).catch(() => '');
      return replies.toLowerCase().match(/(?<=\[)[\da-f:]{17}/g) ?? [];
    };
    beforeEach(() => keeper.tell('guard-with-mac', OPEN));
    afterEach(() => ip('-n', beside, 'neigh', 'flush', 'nud', 'permanent'));

    it('answers with that MAC only for the role, and with the port’s again once it is turned off', async () => {
      const portMac = (await within(here, 'cat', '/sys/class/net/eth0/address')).trim();
      expect([await askForMacs(ADDRESS), await askForMacs('10.97.0.2')]).toEqual([[MAC], [portMac]]);
      await ip('-n', beside, 'neigh', 'replace', ADDRESS, 'lladdr', MAC, 'dev', 'eth0');
      await ip('-n', here, 'neigh', 'flush', 'all');
      expect(await answering()).toEqual(ALIASES);
      await keeper.tell('guard');
      expect(await askForMacs(ADDRESS)).toEqual([portMac]);
      expect(await within(here, 'ip', 'link')).not.toContain('dvmac');
    });

    it.each(['open 50', 'open-before-pause 300000'])('sends no frame from that MAC after "%s"', async (order) => {
      const rule = `type filter hook ingress device eth0 priority 0; ether saddr ${MAC} counter`;
      const countFrames = async (): Promise<number> => {
        await within(beside, 'nft', `table netdev probe { chain in { ${rule}; }; }`);
        await Promise.all([answering(), askForMacs(ADDRESS), askForMacs('10.97.0.2'), keeper.tell('insist')]);
        const listing = await within(beside, 'nft', 'list table netdev probe');
        await within(beside, 'nft', 'delete table netdev probe');
        return Number(/packets (\d+)/.exec(listing)?.[1]);
      };
      await ip('-n', beside, 'neigh', 'replace', ADDRESS, 'lladdr', MAC, 'dev', 'eth0');
      expect(await countFrames()).toBeGreaterThan(0);
      await keeper.tell(order);
      await sleep(100);
      expect(await countFrames()).toBe(0);
    });
  });

  it.each([0, 0.5, -5])('treats %d ms as closed, not as open forever', async (ms) => {
    await keeper.tell(OPEN, `open ${ms}`);
    expect(await answering()).toEqual([]);
  });

  it.each([
    ['the ruleset', 'flush ruleset'],
    ['its tables', FLUSH_TABLES],
  ])('comes back after a flush of %s', async (_what, command) => {
    await within(here, 'nft', command);
    expect(await answering()).toEqual(ALIASES);
    await keeper.tell('repair');
    expect(await answering()).toEqual([]);
  });

  it('notices a flush that is followed by a change of its own', async () => {
    await keeper.tell('repair', 'repair');
    await within(here, 'nft', FLUSH_TABLES);
    await keeper.tell('shut', 'repair');
    expect(await answering()).toEqual([]);
  });

  it('does not list its tables while it only renews its times', async () => {
    await keeper.tell('renew-without-listing');
  });

  it('continues to serve after its table and an address were removed', async () => {
    await within(here, 'nft', 'flush ruleset');
    await ip('-n', here, 'addr', 'del', '10.97.0.50/24', 'dev', 'eth0');
    await keeper.tell(OPEN, 'repair');
    expect(await answering()).toEqual(ALIASES);
  });

  it('lets the node itself reach a shut address', async () => {
    expect(await answering(ALIASES, here)).toEqual(ALIASES);
  });

  it('keeps the replies of an NFS server from the node’s own mounts while it is shut', async () => {
    const connects = (localPort: number): Promise<string> =>
      within(
        here,
        process.execPath,
        '-e',
        `net.createServer().listen(2049, () => {
        const end = (result) => () => process.stdout.write(result, () => process.exit());
        net.connect({ host: '10.97.0.50', port: 2049, localPort: ${localPort} }, end('yes'));
        setTimeout(end('no'), 3000);
      })`,
      );
    expect([await connects(900), await connects(40_000)]).toEqual(['no', 'yes']);
    await keeper.tell(OPEN);
    expect(await connects(901)).toBe('yes');
  });

  it('keeps sites and their database forwarder from a service on their own node while it is shut', async () => {
    const connects = (uid: number, priority: number): Promise<string> =>
      within(
        here,
        'perl',
        '-MIO::Socket',
        '-e',
        `$server = IO::Socket::INET->new(Listen => 1); $> = ${uid};
        $client = IO::Socket::INET->new(Proto => 'tcp', Timeout => 3); $client->sockopt(12, ${priority});
        print $client->connect(pack_sockaddr_in($server->sockport, inet_aton('10.97.0.50'))) ? 'yes' : 'no'`,
      );
    const tryAll = () => Promise.all([connects(30_001, 0), connects(65_534, 5), connects(65_534, 0)]);
    expect(await tryAll()).toEqual(['no', 'no', 'yes']);
    await keeper.tell(OPEN);
    expect(await tryAll()).toEqual(['yes', 'yes', 'yes']);
  });

  it('drops packets from a neighbour that still knows the MAC', async () => {
    await keeper.tell(OPEN);
    expect(await answering()).toEqual(ALIASES);
    await keeper.tell('shut');
    const echoRequests = (): Promise<string> => within(here, 'nstat', '-asz', 'IcmpInEchos', 'Icmp6InEchos');
    const before = await echoRequests();
    expect(await answering()).toEqual([]);
    expect(await echoRequests()).toBe(before);
  });

  describe('with a guest behind it', () => {
    const guest = `${here}g`;
    const holdAliases = ['addr add 10.97.0.50/24 dev eth0', 'addr add fd97::50/64 dev eth0 nodad'];
    const routeGuest = async (): Promise<void> => {
      await within(here, 'sysctl', '-qw', 'net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1');
      await ipBatch(here, 'addr add 10.98.0.1/24 dev tap0', 'addr add fd98::1/64 dev tap0 nodad');
      await ipBatch(guest, 'addr add 10.98.0.2/24 dev eth0', 'addr add fd98::2/64 dev eth0 nodad');
      await ipBatch(guest, 'route add default via 10.98.0.1', 'route add default via fd98::1');
      await ipBatch(beside, 'route add 10.98.0.0/24 via 10.97.0.2', 'route add fd98::/64 via fd97::2');
    };

    beforeEach(async () => {
      await ip('netns', 'add', guest);
      await ipBatch(here, `link add tap0 up type veth peer name eth0 netns ${guest}`);
      await ipBatch(guest, 'link set eth0 up');
    }, 60_000);
    afterEach(async () => {
      await ip('-n', here, 'link', 'del', 'tap0');
      await ip('netns', 'del', guest);
      await within(here, 'nft', 'flush ruleset');
      await reconnect();
    }, 60_000);

    it('routes the guest to the holder, after replacing the table of release 0.2', async () => {
      await routeGuest();
      await ipBatch(beside, ...holdAliases);
      await keeper.tell('withdraw');
      const chain = 'chain in0 { type filter hook ingress device "tap0" priority 0; ip daddr 10.97.0.50 drop; }';
      await within(here, 'nft', `flush ruleset; table netdev directorate_gate { ${chain}; }`);
      await keeper.tell('repair');
      await expect.poll(() => answering(ALIASES, guest), PATIENCE).toEqual(ALIASES);
    });

    it('bridges the guest to the holder, also while it has the addresses itself', async () => {
      const bridge = ['link add br0 up type bridge', 'link set eth0 master br0', 'link set tap0 master br0'];
      await ipBatch(here, ...bridge, ...removeOwn('eth0'), ...addOwn('br0'));
      await ipBatch(guest, 'addr add 10.97.0.4/24 dev eth0', 'addr add fd97::4/64 dev eth0 nodad');
      await keeper.tell('repair');
      expect(await addressesOn('br0')).toContain('10.97.0.50/24');
      expect(await answering(ALIASES, guest)).toEqual([]);
      await ipBatch(beside, ...holdAliases);
      await expect.poll(() => answering(ALIASES, guest), PATIENCE).toEqual(ALIASES);
    });

    it('shuts an address that the node forwards to the guest by NAT', async () => {
      await routeGuest();
      const chain = 'chain in { type nat hook prerouting priority -100; ip daddr 10.97.0.50 dnat to 10.98.0.2; }';
      await within(here, 'nft', `table ip published { ${chain}; }`);
      await keeper.tell(OPEN);
      await expect.poll(() => answering(['10.97.0.50']), PATIENCE).toEqual(['10.97.0.50']);
      await keeper.tell('shut');
      const before = await within(guest, 'nstat', '-asz', 'IcmpInEchos');
      expect(await answering(['10.97.0.50'])).toEqual([]);
      expect(await within(guest, 'nstat', '-asz', 'IcmpInEchos')).toBe(before);
    });
  });

  describe('when the network changes', () => {
    afterEach(reconnect, 60_000);

    it('follows its network onto a bridge, and announces the new MAC', async () => {
      await keeper.tell(OPEN);
      expect(await answering()).toEqual(ALIASES);
      const bridge = ['link add br0 address 02:00:00:00:00:0b up type bridge', 'link set eth0 master br0'];
      await ipBatch(here, ...bridge, ...removeOwn('eth0'), ...addOwn('br0'));
      await keeper.tell('repair');
      expect(await addressesOn('eth0')).toEqual([]);
      await expect.poll(() => answering(), PATIENCE).toEqual(ALIASES);
    });

    it('announces its addresses when the MAC of their port changes', async () => {
      await keeper.tell(OPEN);
      await ip('-n', beside, 'neigh', 'replace', '10.97.0.50', 'lladdr', FORMER_MAC, 'dev', 'eth0', 'nud', 'stale');
      await ip('-n', here, 'link', 'set', 'eth0', 'address', '02:00:00:00:00:0c');
      await keeper.tell('repair');
      expect(await within(beside, 'ip', 'neigh', 'show', '10.97.0.50')).toContain('02:00:00:00:00:0c');
    });

    it('stays shut on a renamed port, and opens there', async () => {
      await ipBatch(here, 'link set eth0 down', 'link set eth0 name lan0', 'link set lan0 up');
      await ipBatch(here, 'addr add fd97::2/64 dev lan0 nodad');
      await keeper.tell('repair');
      expect(await answering()).toEqual([]);
      await keeper.tell(OPEN);
      await expect.poll(() => answering(), PATIENCE).toEqual(ALIASES);
    });

    it.each([
      ['flushes the port', ['addr flush dev eth0 scope global']],
      ['removes only its own addresses', removeOwn('eth0')],
    ])('leaves the node its source address after a restart of networking that %s', async (_how, commands) => {
      await within(here, 'sysctl', '-qw', 'net.ipv4.conf.eth0.promote_secondaries=1');
      await ipBatch(here, ...commands);
      await keeper.tell('repair');
      await ipBatch(here, ...addOwn('eth0'));
      await keeper.tell('repair');
      expect(await within(here, 'ip', 'route', 'get', '10.97.0.3')).toContain('src 10.97.0.2 ');
      expect(await within(here, 'ip', 'route', 'get', 'fd97::3')).toContain('src fd97::2 ');
      expect((await addressesOn('eth0')).sort()).toEqual([
        '10.97.0.2/24',
        '10.97.0.50/24',
        'fd97::2/64',
        'fd97::50/64',
      ]);
    });
  });

  describe('lifetimes', () => {
    const restart = (lifetimeMs?: number): void => {
      keeper.kill();
      keeper = startKeeper(folder, lifetimeMs);
    };
    afterEach(() => restart());

    it('adopts the permanent addresses of release 0.2, which then expire without an agent', async () => {
      await keeper.tell('withdraw');
      expect(await addressesOn('eth0')).toEqual(OWN);
      await ipBatch(here, 'addr add 10.97.0.50/24 dev eth0', 'addr add fd97::50/64 dev eth0 nodad preferred_lft 0');
      restart(1000);
      await keeper.tell('inherit', 'guard', 'carry');
      keeper.kill();
      await within(here, 'nft', 'flush ruleset');
      await expect.poll(() => addressesOn('eth0'), PATIENCE).toEqual(OWN);
      expect(await answering([...ALIASES, '10.97.0.2', 'fd97::2'])).toEqual(['10.97.0.2', 'fd97::2']);
      expect(await within(here, 'ip', '-6', 'route', 'show', 'fd97::/64')).toMatch(
        /^fd97::\/64 dev eth0 (?!.*expires)/,
      );
    });

    it('keeps an address for as long as its gate is open, also at a stop', async () => {
      restart(1000);
      await keeper.tell('guard', 'carry', OPEN, 'withdraw');
      const lifetimes = (await within(here, 'ip', 'addr')).match(/(?<=valid_lft )\d+/g) ?? [];
      expect(lifetimes.map((seconds) => Number(seconds) > 200)).toEqual([true, true]);
    });

    it('does not take another address along when it expires as the first of its network', async () => {
      await keeper.tell('withdraw');
      await ipBatch(here, 'addr del 10.97.0.2/24 dev eth0', 'addr add 10.97.0.2/16 dev eth0');
      restart(2000);
      await keeper.tell('guard', 'carry');
      await ipBatch(here, 'addr add 10.97.0.2/24 dev eth0', 'addr del 10.97.0.2/16 dev eth0');
      keeper.kill();
      await expect.poll(() => addressesOn('eth0'), PATIENCE).toEqual(OWN);
    });

    it('keeps renewing them while it runs', async () => {
      restart(1000);
      await keeper.tell('guard', 'carry');
      await sleep(3500);
      await expect.poll(() => addressesOn('eth0'), PATIENCE).toHaveLength(OWN.length + ALIASES.length);
    });

    it('renews without reading the network again', async () => {
      await keeper.tell('renew-quietly');
    });
  });

  it('closes when its process dies, and the next process leaves nothing behind', async () => {
    await keeper.tell(OPEN);
    expect(await answering()).toEqual(ALIASES);
    await keeper.tell('open 500');
    keeper.kill();
    await expect.poll(() => answering(), { timeout: 20_000 }).toEqual([]);
    keeper = startKeeper(folder);
    await keeper.tell('inherit', 'end');
    expect(await within(here, 'nft', 'list ruleset')).toBe('');
    expect((await within(here, 'ip', 'addr')).match(/(10\.97\.|fd97::)\S+/g)).toEqual(['10.97.0.2/24', 'fd97::2/64']);
  });
});
