import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, readdir, rename, rm, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { DNS_HEALTH, type DnsSection, dnsSection, observedNameServer, type ServedZone } from '#libs/contracts';
import { computeDelegationSigner, createSigningKey, listAllRecords, readZoneFile } from '#libs/dns';
import { suspend } from '#libs/testing';
import { NameServerRig } from '../testing/name-server-rig.js';
import { SecondaryRig } from '../testing/secondary-rig.js';
import { isKilledWhenHung } from '../testing/hangs.js';

const run = promisify(execFile);
const SOON = { timeout: 60_000, interval: 200 };
const key = createSigningKey();
let serial = Math.floor(Date.now() / 1000);

function zoneOf(domain: string, file: string, signingKeyPem: string | null = null): ServedZone {
  const context = {
    zone: domain,
    siteNames: [domain],
    siteAddresses: ['192.0.2.80'],
    nameServers: ['ns.example.net'],
    nameServerAddresses: [],
  };
  serial += 10;
  const records = listAllRecords(context, readZoneFile(file, domain), { serial, contact: 'dns.admin@example.net' });
  return { id: ulid(), domain, serial, records, signingKeyPem };
}

describe.runIf(process.getuid?.() === 0)('the name servers, with Knot and real clients', { timeout: 180_000 }, () => {
  let root: string;
  let first: NameServerRig;
  let second: NameServerRig;
  let secondary: SecondaryRig;
  const blog = zoneOf('blog.example', '@ MX 10 mail.example.net.');

  async function serve(node: NameServerRig, zones: ServedZone[], transfers: DnsSection['transfers'] = null) {
    await node.apply({ sections: { dns: dnsSection.parse({ zones, transfers }) } });
    await expect.poll(async () => (await node.reconcile()).nameServer?.isServing, SOON).toBe(true);
    return observedNameServer.parse(node.part.report().nameServer);
  }

  /** Validates an answer with the DS record that the owner would give to the registrar. */
  async function validate(node: NameServerRig, name: string, publicKey = key.publicKey): Promise<string> {
    const { keyTag, algorithm, digestType, digest } = computeDelegationSigner('shop.example', publicKey);
    const anchor = join(root, 'anchor');
    await writeFile(
      anchor,
      `trust-anchors { shop.example static-ds ${keyTag} ${algorithm} ${digestType} "${digest}"; };`,
    );
    const { stdout, stderr } = await run('delv', [
      '@127.0.0.1',
      '-p',
      String(node.port),
      '-a',
      anchor,
      '+root=shop.example',
      name,
    ]);
    return stdout + stderr;
  }

  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'directorate-dns-'));
    await chmod(root, 0o755);
    [first, second] = [await NameServerRig.create(), await NameServerRig.create()];
    secondary = await SecondaryRig.create();
  });
  afterAll(async () => {
    await Promise.all([first.close(), second.close(), secondary.close(), rm(root, { recursive: true })]);
  });

  it('do not touch a node without the role', async () => {
    expect([await first.reconcile(), await readdir(first.root)]).toEqual([{}, []]);
  });

  it('name the program that has their port, and start once it is free', async () => {
    const other = createServer().listen(first.port, '127.0.0.1');
    await once(other, 'listening');
    const { nameServer } = await first.apply({ sections: { dns: { zones: [], transfers: null } } });
    expect(nameServer?.fault).toContain(`port ${first.port} is in use by`);
    const warnings = await first.listWarnings();
    await promisify(other.close.bind(other))();
    first.clock.skip(60_000);
    await serve(first, []);
    expect(warnings).toEqual([expect.stringContaining(`port ${first.port} is in use by`)]);
    expect(await first.dig(DNS_HEALTH.name, 'TXT')).toBe('"serving"');
  });

  it('share their port with a resolver on another address, also after their own addresses have changed', async () => {
    const node = await NameServerRig.create();
    const resolver = createServer().listen(node.port, '127.0.0.53');
    onTestFinished(async () => {
      resolver.close();
      await node.close();
    });
    await once(resolver, 'listening');
    // The node does not have the second address, like a director on standby.
    for (const addresses of [['127.0.0.2', '198.51.100.53'], ['127.0.0.1']]) {
      await node.apply({ sections: { dns: { zones: [blog], addresses, transfers: null } } });
      await expect.poll(async () => (await node.reconcile()).nameServer?.isServing, SOON).toBe(true);
      await node.restartAgent();
    }
    expect(await node.dig('blog.example', 'A', '+tcp')).toBe('192.0.2.80');
  });

  it('answer by UDP and TCP, follow a change at once, and refuse other names', async () => {
    await serve(first, [blog, zoneOf('shop.example', `key TXT "${'k'.repeat(400)}"`)]);
    expect([await first.dig('shop.example'), await first.dig('blog.example', 'MX', '+tcp')]).toEqual([
      '192.0.2.80',
      '10 mail.example.net.',
    ]);
    expect((await first.dig('key.shop.example', 'TXT')).replaceAll(/[" ]/g, '')).toHaveLength(400);
    await serve(first, [blog, zoneOf('shop.example', '@ A 192.0.2.81')]);
    expect(await first.dig('shop.example')).toBe('192.0.2.81');
    await serve(first, [blog]);
    expect(await first.dig('shop.example', '+noshort', '+comments')).toContain('REFUSED');
    expect(await readdir(join(first.directory, 'zones'))).toEqual(['blog.example.zone', `${DNS_HEALTH.name}.zone`]);
  });

  it('go back to an older serial, as after the restore of a backup', async () => {
    const older = zoneOf('shop.example', '@ A 192.0.2.1');
    await serve(first, [zoneOf('shop.example', '@ A 192.0.2.2')]);
    await serve(first, [older]);
    expect(await first.dig('shop.example')).toBe('192.0.2.1');
  });

  it.each([
    ['an unsigned', null],
    ['a signed', key.privateKeyPem],
  ])('report %s zone that Knot refuses, although its serial is older', async (_what, pem) => {
    const older = zoneOf('older.example', '@ A 192.0.2.1', pem);
    const bad = { ...older, records: [...older.records, { name: 'x', type: 'A' as const, ttl: 1, value: 'nothing' }] };
    await serve(first, [zoneOf('older.example', '@ A 192.0.2.2', pem)]);
    expect((await serve(first, [bad])).failedZones).toMatchObject([{ id: bad.id }]);
    await first.restartAgent();
    expect((await serve(first, [bad, blog])).failedZones).toMatchObject([{ id: bad.id }]);
    expect([(await serve(first, [older])).failedZones, await first.dig('older.example')]).toEqual([[], '192.0.2.1']);
  });

  it('report a zone that Knot refuses, keep its previous records, and still update the others', async () => {
    const good = zoneOf('shop.example', '@ A 192.0.2.3');
    await serve(first, [blog, good]);
    const next = zoneOf('shop.example', '@ A 192.0.2.4');
    const bad = { ...next, records: [...next.records, { name: 'x', type: 'A' as const, ttl: 1, value: 'no address' }] };
    const tooLong = zoneOf([...Array.from({ length: 4 }, () => 'a'.repeat(61)), 'test'].join('.'), '@ A 192.0.2.5');
    const { failedZones } = await serve(first, [zoneOf('blog.example', '@ A 192.0.2.5'), bad, tooLong]);
    expect(failedZones).toEqual([
      { id: tooLong.id, message: expect.stringContaining('ENAMETOOLONG') as string },
      { id: bad.id, message: expect.stringMatching(/line \d.*address/) as string },
    ]);
    expect([await first.dig('shop.example'), await first.dig('blog.example')]).toEqual(['192.0.2.3', '192.0.2.5']);
    expect(await first.listWarnings()).toContain(
      "The name server has refused a changed zone. The zone's status says why.",
    );
    // The owner of the blog is not warned about the zones of other sites.
    await serve(first, [blog, bad, tooLong]);
    expect(await first.listWarnings()).toEqual([]);
    expect((await serve(first, [blog, next])).failedZones).toEqual([]);
  });

  it('sign with one key on all nodes, so that one DS record validates each of them', async () => {
    const zones = [zoneOf('shop.example', '* A 192.0.2.6\nwww TXT a', key.privateKeyPem)];
    for (const node of [first, second]) {
      expect((await serve(node, zones)).failedZones).toEqual([]);
      expect(await validate(node, 'any.shop.example')).toMatch(/^; fully validated[^]*192.0.2.6/);
      expect(await validate(node, 'www.shop.example')).toContain('negative response, fully validated');
    }
    expect(await validate(first, 'shop.example', createSigningKey().publicKey)).not.toContain('fully validated');
  });

  it('replace the key of a zone that was created again, and stop signing on request', async () => {
    const other = createSigningKey();
    await serve(second, [zoneOf('shop.example', '@ A 192.0.2.7', other.privateKeyPem)]);
    expect(await validate(second, 'shop.example', other.publicKey)).toMatch(/^; fully validated[^]*192.0.2.7/);
    expect((await second.dig('shop.example', 'DNSKEY')).split('\n')).toHaveLength(1);
    await serve(second, [zoneOf('shop.example', '@ A 192.0.2.8')]);
    expect([await second.dig('shop.example', 'DNSKEY'), await second.dig('shop.example')]).toEqual(['', '192.0.2.8']);
  });

  it('keep serving through a restart of the agent, which repairs a changed file', async () => {
    const pid = await first.findPid();
    await writeFile(join(first.directory, 'zones/shop.example.zone'), 'edited by hand');
    await first.restartAgent();
    expect([(await first.reconcile()).nameServer?.failedZones, await first.findPid()]).toEqual([[], pid]);
    expect(await validate(first, 'shop.example')).toMatch(/^; fully validated/);
  });

  it('report a control socket that cannot be reached, and blame no zone for it', async () => {
    const socket = join(second.directory, 'data/knot.sock');
    const dns = dnsSection.parse({
      zones: [zoneOf('shop.example', '@ A 192.0.2.8\nlate A 192.0.2.11')],
      transfers: null,
    });
    await rename(socket, `${socket}.later`);
    const early = (await second.apply({ sections: { dns } })).nameServer;
    await rename(`${socket}.later`, socket);
    expect(early).toMatchObject({ isServing: false, failedZones: [] });
    expect(early?.fault).toContain('failed to connect');
    expect((await second.reconcile()).nameServer).toMatchObject({ isServing: true, failedZones: [] });
    expect(await second.dig('late.shop.example')).toBe('192.0.2.11');
  });

  it('return after a power cut that left a stale pid file and an empty key', async () => {
    process.kill(await first.findPid(), 'SIGKILL');
    await expect.poll(() => first.part.programs(), SOON).toEqual([]);
    await writeFile(join(first.directory, 'data/knot.pid'), '1');
    const keys = join(first.directory, 'data/keys/keys');
    for (const name of await readdir(keys)) await truncate(join(keys, name));
    await first.restartAgent();
    const failedAfterOneMinute = async () => {
      first.clock.skip(61_000);
      const { nameServer } = await first.reconcile();
      return nameServer?.isServing === true && nameServer.failedZones;
    };
    await expect.poll(failedAfterOneMinute, SOON).toEqual([]);
    expect(await validate(first, 'shop.example')).toMatch(/^; fully validated/);
  });

  it('are reported and restarted when they hang', async () => {
    const pid = await first.findPid();
    await suspend(pid);
    await first.reconcile();
    first.clock.skip(20_000);
    expect((await first.reconcile()).nameServer).toMatchObject({
      isServing: false,
      fault: 'Knot runs, but does not answer',
    });
    first.clock.skip(120_000);
    await expect.poll(async () => (await first.reconcile()).nameServer?.isServing, SOON).toBe(true);
    expect(await first.findPid()).not.toBe(pid);
  });

  it('are restarted when they hang without being suspended', async () => {
    expect(await isKilledWhenHung(await first.findPid(), first.clock, () => first.reconcile())).toBe(true);
    await expect.poll(async () => (await first.reconcile()).nameServer?.isServing, SOON).toBe(true);
  });

  it('notify a secondary, which alone may copy a zone, and only with the key', async () => {
    const { port, transfers } = secondary;
    await serve(first, [zoneOf('shop.example', '@ A 192.0.2.9', key.privateKeyPem)], transfers);
    const withKey = ['-y', `hmac-sha256:${transfers.keyName}:${transfers.secret}`];
    expect(await first.dig('shop.example', 'AXFR', ...withKey)).toContain('192.0.2.9');
    expect(await first.dig('shop.example', 'AXFR')).toContain('Transfer failed');
    expect(await first.dig('shop.example', 'AXFR', '-b', '127.0.0.9', ...withKey)).toContain('Transfer failed');

    await secondary.start('shop.example', first.port);
    const askSecondary = () => first.dig('shop.example', '-p', String(port));
    await expect.poll(askSecondary, SOON).toBe('192.0.2.9');
    await serve(first, [zoneOf('shop.example', '@ A 192.0.2.10', key.privateKeyPem)], transfers);
    await expect.poll(askSecondary, SOON).toBe('192.0.2.10');
  });

  it('fail only their health check while the node shuts down', async () => {
    void second.part.drain();
    await expect.poll(() => second.reconcile().then(() => second.dig(DNS_HEALTH.name, 'TXT')), SOON).toBe('');
    expect(await second.dig('shop.example')).toBe('192.0.2.8');
  });

  it('leave no process and no key behind when the role is removed', async () => {
    const pid = await first.findPid();
    await first.restartAgent();
    expect(await first.apply({ sections: {} })).toEqual({});
    expect([await readdir(first.directory), existsSync(`/proc/${pid}/task/${pid}/fd/0`)]).toEqual([[], false]);
  });
});
