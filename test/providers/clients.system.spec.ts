import { execFile } from 'node:child_process';
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { AddressProvider } from '#libs/contracts';
import { createLinuxHost } from '#libs/host';
import { ApiEndpoint } from '../../apps/node-agent/src/load-balancing/providers/clients/api-endpoint.js';
import { HetznerCloud } from '../../apps/node-agent/src/load-balancing/providers/clients/hetzner-cloud.js';
import { HetznerRobot } from '../../apps/node-agent/src/load-balancing/providers/clients/hetzner-robot.js';
import { ProviderProgram } from '../../apps/node-agent/src/load-balancing/providers/clients/provider-program.js';
import { systemClock } from '../../apps/node-agent/src/shared/clock.js';
import { HetznerModel } from '../shared/servers/hetzner/hetzner-model.js';
import { createRecords, IP, NETWORK } from './provider-rig.js';

const servers = Array.from({ length: 60 }, (_, index) => ({ name: `web-${index}`, ipv4: `203.0.113.${index}` }));
const node = { id: 'own', name: 'web-55', addresses: ['203.0.113.55'] };
const network = { address: IP, prefixLength: 32, usedAddresses: [IP] };
const HERE = [{ isHere: true, name: node.name }];
let model: HetznerModel;
let directory: string;

beforeEach(async () => {
  model = await new HetznerModel({ servers, addresses: [IP, NETWORK], delayMs: 200 }).listen();
  directory = await mkdtemp(join(tmpdir(), 'providers-'));
});
afterEach(async () => {
  model.close();
  await rm(directory, { recursive: true });
});

function optionsFor(type: AddressProvider['type'], endpoint: string) {
  const { login, secret } = model;
  const provider = {
    id: type,
    name: type,
    type,
    endpoint,
    login,
    secret,
    program: 'move-ip',
    networks: [network],
    nodes: [node],
  };
  return {
    provider,
    node,
    clock: systemClock,
    records: createRecords(),
    endpoint: new ApiEndpoint(endpoint, new AbortController().signal),
  };
}

describe("the model, as Hetzner's own client sees it", () => {
  async function hcloud(line: string, token = model.secret): Promise<string> {
    const env = { HOME: directory, HCLOUD_ENDPOINT: model.cloudEndpoint, HCLOUD_TOKEN: token };
    return (await promisify(execFile)('/usr/bin/hcloud', line.split(' '), { env })).stdout;
  }

  it('lists all pages, and assigns and unassigns addresses', async () => {
    expect((await hcloud('server list -o noheader -o columns=ipv4')).trim().split(/\s+/)).toEqual(
      servers.map(({ ipv4 }) => ipv4),
    );
    await hcloud('floating-ip assign floating-2 web-55');
    expect(model.holderOf(NETWORK)).toBe('web-55');
    expect(await hcloud('floating-ip list -o columns=ip,server')).toMatch(/2001:db8:5::\/64 +web-55/);
    await hcloud('floating-ip unassign floating-2');
    expect(model.holderOf(NETWORK)).toBeNull();
  });

  it('refuses with errors that the client understands', async () => {
    await expect(hcloud('server list', 'x'.repeat(64))).rejects.toThrow('(unauthorized');
    for (const [fault, code] of [
      ['locked', 'locked'],
      ['failing', 'action_failed'],
      ['read-only', 'token_readonly'],
    ] as const) {
      model.fault = fault;
      await expect(hcloud('floating-ip assign floating-1 web-1')).rejects.toThrow(`(${code}`);
    }
  });
});

describe('over HTTP', () => {
  it.each([
    ['Cloud', () => new HetznerCloud(optionsFor('hetzner-cloud', model.cloudEndpoint))],
    [
      'Robot, by host name,',
      () => new HetznerRobot(optionsFor('hetzner-robot', model.robotEndpoint.replace('127.0.0.1', 'localhost'))),
    ],
  ])('%s moves an address only while it is wanted, and names a closed port', async (_name, createClient) => {
    const client = createClient();
    await client.assign(network, () => false);
    expect(model.moves).toEqual([]);
    await client.assign(network, () => true);
    expect(await client.readDestinations([network])).toEqual(HERE);
    model.close();
    await expect(client.readDestinations([network])).rejects.toMatchObject({
      code: 'unreachable',
      message: expect.stringContaining('ECONNREFUSED') as unknown,
    });
  });

  it('a request without an answer ends as slow', async () => {
    model.fault = 'hanging';
    const { endpoint } = optionsFor('hetzner-cloud', model.cloudEndpoint);
    await expect(endpoint.send({ method: 'GET', path: '/servers', headers: {}, timeoutMs: 200 })).rejects.toMatchObject(
      { code: 'slow' },
    );
  });
});

describe("the admin's program", () => {
  async function install(script: string): Promise<ProviderProgram> {
    await writeFile(join(directory, 'move-ip'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return new ProviderProgram({ ...optionsFor('program', ''), directory, commands: createLinuxHost().commands });
  }

  it('gets the secret, the address and the node', async () => {
    const program = await install(`read -r HCLOUD_TOKEN
      export HCLOUD_TOKEN HCLOUD_ENDPOINT=${model.cloudEndpoint} HOME=${directory}
      field() { hcloud floating-ip list -o columns=ip,$1 | awk -v ip="$2" '$1 == ip { print $2 }'; }
      case $1 in
        assign) hcloud floating-ip assign "$(field id "$2")" "$3";;
        holder) field server "$2";;
      esac`);
    await program.assign(network, () => true);
    expect(await program.readDestinations([network])).toEqual(HERE);
  });

  it.each([
    ["printf ' 203.0.113.55\\r\\n'", { isHere: true }],
    ['echo 203.0.113.5', { isHere: false, name: 'the server 203.0.113.5' }],
    ['true', { isHere: false, name: null }],
    ['echo web-55; echo web-1', { code: 'failed' }],
    ['echo web-55; echo broken >&2; exit 1', { message: '"move-ip holder" exited with status 1. broken' }],
  ])('is understood if it runs %s', async (script, result) => {
    expect(await (await install(script)).readDestinations([network])).toMatchObject([result]);
  });

  it('is not run again soon after it has reported bad credentials', async () => {
    const program = await install(`echo run >> ${directory}/runs; exit 77`);
    await expect(program.readDestinations([network, network])).rejects.toMatchObject({ code: 'bad-credentials' });
    await expect(program.assign(network, () => true)).rejects.toMatchObject({ code: 'bad-credentials' });
    expect(await readFile(join(directory, 'runs'), 'utf8')).toBe('run\n');
  });

  it('is not run if other users can change it, and is named if it is missing', async () => {
    const program = await install('true');
    await chmod(join(directory, 'move-ip'), 0o775);
    await expect(program.assign(network, () => true)).rejects.toThrow('writable only by root');
    await rm(join(directory, 'move-ip'));
    await expect(program.assign(network, () => true)).rejects.toThrow('move-ip does not exist');
  });
});
