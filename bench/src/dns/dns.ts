import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ulid } from 'ulid';
import type { ServedZone } from '#libs/contracts';
import { listAllRecords, renderZoneFile } from '#libs/dns';
import { freePort } from '#libs/testing';
import { SpawnRunner } from '#libs/host';
import { NameServerRig } from '../../../apps/node-agent/src/testing/name-server-rig.js';
import { type Bench, type BenchPlace, type Comparison, inRounds, ROUNDS } from '../bench.js';
import { measureManager } from './manager-cost.js';

const [FEW, MANY] = [30, 3000];
const QUESTIONS_PER_ZONE = 100;

function createZone(index: number, serial = 1): ServedZone {
  const zone = `site-${index}.example`;
  const context = {
    zone,
    siteNames: [zone, `www.${zone}`],
    siteAddresses: ['192.0.2.80'],
    nameServers: ['ns.example.net'],
    nameServerAddresses: [],
  };
  const own = [{ name: '@', type: 'TXT', ttl: 3600, value: `"change ${serial}"` }] as const;
  return {
    id: ulid(),
    domain: zone,
    serial,
    records: listAllRecords(context, own, { serial, contact: 'dns@example.net' }),
    signingKeyPem: null,
  };
}

const createZones = (count: number): ServedZone[] => Array.from({ length: count }, (_, index) => createZone(index));

async function serve(node: NameServerRig, zones: ServedZone[]): Promise<void> {
  let { nameServer } = await node.apply({ sections: { dns: { zones, transfers: null } } });
  while (nameServer?.isServing === false && nameServer.fault === null) ({ nameServer } = await node.reconcile());
  if (nameServer?.isServing !== true || nameServer.failedZones.length > 0) throw new Error(JSON.stringify(nameServer));
}

/** The time from a new document until Knot has the changed record. */
async function measureNode(zoneCount: number): Promise<number[]> {
  const node = await NameServerRig.create();
  try {
    const [, ...others] = createZones(zoneCount);
    let serial = 1;
    await serve(node, [createZone(0), ...others]);
    return await inRounds(async () => {
      const zones = [createZone(0, (serial += 1)), ...others];
      const beganMs = performance.now();
      await serve(node, zones);
      return performance.now() - beganMs;
    });
  } finally {
    await node.close();
  }
}

/** Returns the seconds per million answers. */
async function sendQuestions(port: number, file: string): Promise<number> {
  const args = ['-s', '127.0.0.1', '-p', String(port), '-d', file, '-n', String(QUESTIONS_PER_ZONE), '-c', '4'];
  const { stdout } = await new SpawnRunner().run({ program: 'dnsperf', args, timeoutMs: 120_000 });
  if (!/NOERROR \d+ \(100/.test(stdout)) throw new Error(stdout);
  return 1e6 / Number(/Queries per second: +([\d.]+)/.exec(stdout)?.[1]);
}

async function compareAnswers({ stateDir }: BenchPlace): Promise<Comparison> {
  const [zones, port, node] = [createZones(MANY), await freePort(), await NameServerRig.create()];
  const [directory, questions] = [join(stateDir, 'knot'), join(stateDir, 'questions')];
  await mkdir(directory, { recursive: true });
  await writeFile(questions, zones.map(({ domain }) => `www.${domain} A\n`).join(''));
  for (const { domain, records } of zones)
    await writeFile(join(directory, `${domain}.zone`), renderZoneFile(domain, records));
  const configuration = `server:\n  rundir: ${directory}\n  listen: 127.0.0.1@${port}\ndatabase:\n  storage: ${directory}
template:\n  - id: default\n    storage: ${directory}\nzone:\n${zones.map(({ domain }) => `  - domain: ${domain}\n`).join('')}`;
  await writeFile(join(directory, 'knot.conf'), configuration);
  const peer = spawn('/usr/sbin/knotd', ['--config', join(directory, 'knot.conf')], { stdio: 'ignore' });
  try {
    await serve(node, zones);
    const times = { ours: [] as number[], peer: [] as number[] };
    for (let round = 0; round < ROUNDS; round += 1) {
      times.ours.push(await sendQuestions(node.port, questions));
      times.peer.push(await sendQuestions(port, questions));
    }
    return {
      name: 'dns-answers',
      unit: 's',
      ...times,
      peerName: 'the same Knot, configured by hand',
      maxRatio: 1 / 0.95,
    };
  } finally {
    if (peer.kill()) await once(peer, 'exit');
    await node.close();
  }
}

async function compareChanges(name: string, measure: (zoneCount: number) => Promise<number[]>): Promise<Comparison> {
  const peer = await measure(FEW);
  return {
    name,
    unit: 'ms',
    ours: await measure(MANY),
    peer,
    peerName: `the same change with ${FEW} zones`,
    maxRatio: 1.5,
  };
}

export const dnsBenches: readonly Bench[] = [
  {
    name: 'dns',
    about: `a million answers, and one changed record, on a name server with ${MANY} zones`,
    run: async (place) => [await compareAnswers(place), await compareChanges('dns-change-node', measureNode)],
  },
  {
    name: 'dns-growth',
    about: `the manager's CPU time for one changed record among ${MANY} zones`,
    run: async (place) => [await compareChanges('dns-change-manager', (count) => measureManager(place, count))],
  },
];
