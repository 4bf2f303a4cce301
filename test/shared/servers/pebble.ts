import { type ChildProcess, spawn } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { freePort } from '#libs/testing';
import { createCa, issueServerCertificate } from '#libs/pki';
import { waitForPort } from './open-port.js';

async function startServer(program: string, args: string[], port: number, env = {}): Promise<ChildProcess> {
  const child = spawn(program, args, { env, stdio: 'ignore' });
  await waitForPort(port);
  return child;
}

async function stopServer(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && child.kill('SIGKILL')) await once(child, 'exit');
}

/** Pebble's name server on loopback, which starts without any record. */
export class TestDns {
  readonly resolver = new Resolver();

  private constructor(
    readonly address: string,
    private readonly controlPort: number,
    private readonly child: ChildProcess,
  ) {
    this.resolver.setServers([address]);
  }

  static async start(): Promise<TestDns> {
    const [address, controlPort] = [`127.0.0.1:${await freePort()}`, await freePort()];
    const unused = ['http01', 'https01', 'tlsalpn01', 'defaultIPv4', 'defaultIPv6'].map((flag) => `-${flag}=`);
    const args = [...unused, `-dns01=${address}`, `-management=127.0.0.1:${controlPort}`];
    return new TestDns(address, controlPort, await startServer('/usr/bin/pebble-challtestsrv', args, controlPort));
  }

  point(host: string, address: string): Promise<void> {
    return this.change(address.includes(':') ? 'add-aaaa' : 'add-a', { host, addresses: [address] });
  }

  async change(action: string, body: object): Promise<void> {
    const answer = await fetch(`http://127.0.0.1:${this.controlPort}/${action}`, {
      method: 'POST',
      body: JSON.stringify(body),
    });
    expect(answer.status).toBe(200);
  }

  stop(): Promise<void> {
    return stopServer(this.child);
  }
}

/** Let's Encrypt's test CA. It validates names at `httpPort`, and rejects some good nonces on purpose. */
export class Pebble {
  private constructor(
    readonly directoryUrl: string,
    readonly rootPem: string,
    readonly tls: { readonly cert: string; readonly key: string },
    private readonly directory: string,
    private readonly child: ChildProcess,
  ) {}

  static async start(dns: Pick<TestDns, 'address'>, httpPort: number, settings: object = {}): Promise<Pebble> {
    const directory = await mkdtemp(join(tmpdir(), 'dtest-pebble-'));
    const [port, now] = [await freePort(), new Date()];
    const ca = await createCa({ clusterId: 'pebble', now, years: 1 });
    const own = await issueServerCertificate({
      ...ca,
      dnsNames: ['localhost'],
      ipAddresses: ['127.0.0.1'],
      now,
      days: 2,
    });
    const [certificate, privateKey, config] = ['cert.pem', 'key.pem', 'config.json'].map((name) =>
      join(directory, name),
    ) as [string, string, string];
    await writeFile(certificate, own.certificatePem);
    await writeFile(privateKey, own.keyPem);
    const pebble = { listenAddress: `127.0.0.1:${port}`, certificate, privateKey, httpPort, ...settings };
    await writeFile(config, JSON.stringify({ pebble }));
    const env = { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '20' };
    const child = await startServer('/usr/bin/pebble', ['-config', config, '-dnsserver', dns.address], port, env);
    return new Pebble(
      `https://127.0.0.1:${port}/dir`,
      ca.caPem,
      { cert: own.certificatePem, key: own.keyPem },
      directory,
      child,
    );
  }

  async stop(): Promise<void> {
    await stopServer(this.child);
    await rm(this.directory, { recursive: true, force: true });
  }
}
