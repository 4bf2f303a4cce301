import type { ScenarioCluster } from '../support/cluster.js';
import { FILER, NODE_A, NODE_B, type ScenarioMember, virtualIp } from '../support/machines.js';
import { NfsStore } from '../support/nfs-store.js';
import { eventually, expect, expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { asUser, type MadeSite, SharedStorage } from '../support/shared-storage.js';

const DOMAIN = 'moving.example';
const SERVING = [NODE_A, NODE_B] as const;
const LIMIT_MS = 240_000;
const FILES = 200;
const MOVES = 5;
/** The limit for a site's pause is generous, because programs are slow in an emulated guest. */
const PAUSE_SECONDS = 120;
/** A PHP page that writes a line, waits until the line is on disk, and only then confirms it. */
const WRITER = `<?php
$file = fopen(__DIR__ . "/log-" . $_GET["at"], "a");
fwrite($file, $_GET["n"] . "\\n");
fsync($file);
fclose($file);
echo "written";`;

interface Written {
  readonly acknowledged: readonly number[];
  readonly refused: readonly string[];
  /** The longest time between two answers. */
  readonly pauseMs: number;
}

interface LogLine {
  readonly at: string;
  readonly line: string;
}

interface Moves {
  readonly items: readonly {
    readonly seconds: number;
    readonly pauseSeconds: number;
    readonly isPauseMeasured: boolean;
  }[];
  readonly neededBytes: number;
  readonly freeBytes: number;
}

/**
 * Requests the URL repeatedly until the file `end` exists. Returns one row per response: time, number, status and text.
 */
async function ask(cluster: ScenarioCluster, end: string, url: string): Promise<string[][]> {
  const one = `curl -s -m 150 -w ' %{http_code}' -H 'Host: ${DOMAIN}' "${url}"`;
  const line = `n=0; until [ -e ${end} ]; do n=$((n+1)); answer=$(${one}); echo "$(date +%s%3N) $n $answer"; sleep 0.2; done`;
  const { stdout } = await cluster.client.exec(['sh', '-c', line], { timeoutMs: MOVES * LIMIT_MS });
  return stdout.trim().split('\n').map((text) => text.split(' ')); // prettier-ignore
}

async function write(cluster: ScenarioCluster, end: string, { name, ipv4 }: ScenarioMember): Promise<Written> {
  const answers = await ask(cluster, end, `http://${ipv4}/write.php?at=${name}&n=$n`);
  const times = answers.map(([at]) => Number(at));
  return {
    acknowledged: answers
      .filter(([, , text, status]) => text === 'written' && status === '200')
      .map(([, n]) => Number(n)),
    refused: answers.filter(([, , text]) => text !== 'written').map((answer) => answer.join(' ')),
    pauseMs: Math.max(...times.map((at, index) => at - (times[index - 1] ?? at))),
  };
}

/** `whole` is the id of the site's store, if all sites on that store are to move together. */
async function move(
  cluster: ScenarioCluster,
  site: MadeSite,
  store: string,
  keepDays: number,
  whole?: string,
): Promise<string> {
  const body = { store, keepDays, maxPauseSeconds: PAUSE_SECONDS, ...(whole === undefined ? {} : { together: true }) };
  const begun = await cluster.api.call(
    'POST',
    whole === undefined ? `/sites/${site.id}/move` : `/stores/${whole}/move`,
    body,
  );
  const moved = await cluster.api.finish(begun, LIMIT_MS);
  const { result, log } = moved as unknown as { result: unknown; log: readonly LogLine[] };
  const { spec } = await cluster.api.get<{ spec: { store: string } }>(`/sites/${site.id}`);
  expectEqual(spec.store, store, 'the store of the site');
  const { sites } = result as { sites: { pauseMs: number }[] };
  expectEqual(
    [sites.length, new Set(sites.map(({ pauseMs }) => pauseMs)).size],
    [whole === undefined ? 1 : 2, 1],
    'sites and their pauses',
  );
  const [planned] = (begun.body as unknown as Moves).items;
  const imminent = log.map(({ line }) => /expect a pause of about (.*)\./.exec(line)?.[1]).findLast(Boolean) ?? '';
  const forecast = `${planned?.pauseSeconds ?? 0} s ${planned?.isPauseMeasured === true ? 'forecast' : 'assumed'}, ${imminent} just before`;
  return `${((sites[0]?.pauseMs ?? 0) / 1000).toFixed(1)} s (${forecast}; ${phasesOf(log)})`;
}

/** How long each part of a pause took. */
function phasesOf(log: readonly LogLine[]): string {
  const begins = (words: string): number => Date.parse(log.findLast(({ line }) => line.includes(words))?.at ?? '');
  const at = ['is paused', 'has stopped writing', 'is identical', 'is resuming', 'Moved with'].map(begins);
  const names = ['quiet', 'copied', 'switched', 'going on'];
  return names.map((name, index) => `${name} after ${(at[index + 1] ?? 0) - (at[index] ?? 0)} ms`).join(', ');
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const filer = await NfsStore.start(cluster.lab.machine(FILER.name), 'recommended', [
    { name: 'www', fsid: 12, clients: '10.86.0.0/24' },
  ]);
  try {
    await filer.run(`chmod 1777 ${filer.pathOf('www')}`);
    await prove(cluster, measure);
  } finally {
    await filer.stop();
  }
}

async function prove(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api } = cluster;
  const names = SERVING.map(({ name }) => name);
  const node = cluster.lab.machine(NODE_B.name);
  await api.finish(
    await api.change('PATCH', `/nodes/${cluster.nodeId(NODE_A)}`, { spec: { roles: ['app-server', 'storage'] } }),
  );
  const former = await SharedStorage.make(cluster, 'former', names);
  const next = await SharedStorage.make(cluster, 'next', names, undefined, NODE_A);
  const outside = await SharedStorage.make(cluster, 'nas', names, { servers: [FILER.ipv4], path: '/www' });
  const address = virtualIp('ipv4', 93);
  await api.finish(await api.call('POST', '/addresses', { spec: { address } }));
  const spec = { domains: [DOMAIN], store: former.name, php: true, virtualIp: address, quotaBytes: 64 * 1024 ** 2 };
  const made = await api.call<{ object: MadeSite }>('POST', '/sites', { name: 'moving', spec });
  expect(made.status === 202, `make a site: ${made.status} ${JSON.stringify(made.body)}`);
  const site = made.body.object;
  const second = await api.call<{ object: MadeSite }>('POST', '/sites', {
    name: 'beside',
    spec: { ...spec, domains: ['beside.example'] },
  });
  expect(second.status === 202, `make a second site: ${second.status} ${JSON.stringify(second.body)}`);
  const asSecond = (line: string): ReturnType<typeof asUser> => asUser(node, second.body.object.uid, line);
  await eventually(
    'its page',
    LIMIT_MS,
    async () => (await asSecond('printf beside > /srv/www/beside/html/page'))[0] === 0,
  );
  const html = '/srv/www/moving/html';
  await eventually('the directory', LIMIT_MS, async () => (await asUser(node, site.uid, `test -w ${html}`))[0] === 0);
  const fill = `head -c ${FILES * 20_000} /dev/urandom | split -b 20000 - ${html}/file-; printf page > ${html}/page`;
  expectEqual(
    await asUser(node, site.uid, `${fill}; cat > ${html}/write.php <<'END'\n${WRITER}\nEND`),
    [0, ''],
    'files',
  );

  const end = `/tmp/store-move-${process.pid}`;
  for (const { name, ipv4 } of SERVING) {
    await eventually(`the page of ${name}`, LIMIT_MS, async () => {
      const url = `http://${ipv4}/write.php?at=first&n=0`;
      return (await cluster.client.exec(['curl', '-s', '-H', `Host: ${DOMAIN}`, url])).stdout === 'written';
    });
  }
  const { value: forecast } = await eventually('room on the other store', LIMIT_MS, async () => {
    const answer = await api.call<Moves>('POST', `/sites/${site.id}/move?dryRun=true`, { store: next.name });
    if (answer.status !== 200) throw new Error(JSON.stringify(answer.body));
    return answer.body.neededBytes > FILES * 20_000 ? answer.body : undefined;
  });
  const [planned] = forecast.items;
  measure(`forecast: ${planned?.seconds ?? 0} s, of them ${planned?.pauseSeconds ?? 0} s of pause`);

  const expectLockedOut = async (store: string): Promise<void> => {
    // In an emulated guest, the lock can take longer than the app servers wait for it.
    await eventually(`the lock on the old copy on ${store}`, LIMIT_MS, async () => {
      const [status] = await asUser(node, site.uid, `test -w /srv/stores/${store}/moving/html/page`);
      return status !== 0;
    });
  };
  const writing = Promise.all(SERVING.map((member) => write(cluster, end, member)));
  const reading = ask(cluster, end, `http://${NODE_B.ipv4}/page`);
  try {
    measure(`${former.name} → ${next.name}, another machine: paused for ${await move(cluster, site, next.name, 7)}`);
    await expectLockedOut(former.name);
    measure(`and back: paused for ${await move(cluster, site, former.name, 0)}`);
    measure(`to an external NFS server: paused for ${await move(cluster, site, outside.name, 0)}`);
    measure(`and back: paused for ${await move(cluster, site, former.name, 0)}`);
    await expectLockedOut(outside.name);
    measure(`the whole store together: paused for ${await move(cluster, site, next.name, 0, former.id)}`);
    expectEqual(
      await asSecond('readlink /srv/www/beside; cat /srv/www/beside/html/page'),
      [0, `/srv/stores/${next.name}/beside\nbeside`],
      'the second site',
    );
  } finally {
    await cluster.client.exec(['touch', end]);
  }
  const [written, read] = [await writing, await reading];
  await cluster.client.exec(['rm', end]);
  const unread = read.filter(([, , text, status]) => text !== 'page' || status !== '200');
  expectEqual(unread, [], 'pages that a reader did not get');
  for (const [index, { acknowledged, refused, pauseMs }] of written.entries()) {
    const name = names[index] ?? '';
    const lines = (await asUser(node, site.uid, `cat ${html}/log-${name}`))[1].split('\n').map(Number);
    expectEqual(refused, [], `writers that ${name} turned away`);
    expectEqual(lines, [...acknowledged], `lines that ${name} has written`);
    measure(`${name}: ${lines.length} lines acknowledged, all there once; the longest wait was ${pauseMs} ms`);
  }
  measure(`${read.length} pages read meanwhile, none failed`);
}

export const storeMove: Scenario = {
  name: 'store-move',
  about:
    'a site moves to the store of another machine, to an external NFS server, and back while it is read and written to',
  run,
};
