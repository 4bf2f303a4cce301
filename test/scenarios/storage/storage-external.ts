import { mustRun } from '../../../lab/src/index.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { guideCommand, toShellArgv } from '../../shared/guides.js';
import { FILER, NODE_A, NODE_B, NODES, virtualIp } from '../support/machines.js';
import { NfsStore } from '../support/nfs-store.js';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnless,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';
import { asUser, SharedStorage } from '../support/shared-storage.js';
import { checkExternalQuotas } from './external-quotas.js';

const ADDRESS = virtualIp('ipv4', 92);
const EXPORT = { name: 'chroot', fsid: 11, clients: '10.86.0.0/24' } as const;
const FOLDER = `/${EXPORT.name}/home`;

interface Examination {
  readonly verdict: string;
  readonly reason: string;
  readonly nodes: readonly {
    readonly name: string;
    readonly verdict: string;
    readonly reason: string;
    readonly findings: readonly { readonly code: string; readonly mend: string | null }[];
  }[];
}
interface SiteView {
  readonly id: string;
  readonly uid: number;
  readonly status: {
    readonly nodes: readonly { readonly name: string; readonly state: string; readonly reason: string }[];
  };
}

async function prove(cluster: ScenarioCluster, filer: NfsStore, measure: Measure): Promise<void> {
  const { api } = cluster;
  const question = { servers: [FILER.ipv4], path: FOLDER };
  const examine = async (path = FOLDER): Promise<Examination> =>
    (await api.call<Examination>('POST', '/stores/examine', { ...question, path })).body;
  await filer.run(`mkdir ${filer.pathOf(EXPORT.name)}/home`);
  await filer.changeExport(EXPORT.name, { clients: NODE_A.ipv4 });
  // Retry, because a busy guest can miss the deadline of a request, or measure a response as slow.
  const { value: partly } = await eventually('one node to be let in', PATIENCE_MS, async () => {
    const seen = await examine(`/${EXPORT.name}`);
    waitUnless(seen.nodes.find(({ name }) => name === NODE_A.name)?.verdict !== 'error', JSON.stringify(seen));
    return seen;
  });
  expectEqual([partly.verdict, partly.nodes.length], ['error', NODES.length], 'an export that one node may mount');
  const found = partly.nodes.flatMap(({ findings }) => findings).filter(({ code }) => code === 'sites-folder');
  expect(
    found.some(({ mend }) => mend?.includes(`the path ${FOLDER},`) === true),
    JSON.stringify(found),
  );
  await filer.changeExport(EXPORT.name, { clients: EXPORT.clients });
  await eventually('all to be well', PATIENCE_MS, async () => {
    const { verdict, reason } = await examine();
    waitUnlessEqual(verdict, 'ok', `the export (${reason})`);
    return true;
  });
  const line = guideCommand('storage.md', 'directorate stores examine', {
    '10.77.0.40': FILER.ipv4,
    '/export/www': FOLDER,
  });
  await eventually(line, PATIENCE_MS, () => mustRun(cluster.client, toShellArgv(line, cluster.cliArgv)));
  measure(`before the NFS server knew all nodes: "${partly.reason}"`);

  const users = [NODE_A, NODE_B];
  const storage = await SharedStorage.make(cluster, 'outside', users.map(({ name }) => name), question); // prettier-ignore
  await api.finish(await api.call('POST', '/addresses', { spec: { address: ADDRESS } }));
  const spec = { domains: ['outside.example'], store: storage.name, php: false, virtualIp: ADDRESS };
  const made = await api.call<{ object: SiteView }>('POST', '/sites', { name: 'outside-1', spec });
  expect(made.status === 202, `make a site: ${made.status} ${JSON.stringify(made.body)}`);
  const { id, uid } = made.body.object;
  const untilAll = (state: string, why: RegExp): Promise<unknown> =>
    eventually(`the site to be ${state} on both nodes`, PATIENCE_MS, async () => {
      const { nodes } = (await api.get<SiteView>(`/sites/${id}`)).status;
      const areSo = users.every((user) =>
        nodes.some((node) => node.name === user.name && node.state === state && why.test(node.reason)),
      );
      if (!areSo) throw new Error(JSON.stringify(nodes));
      return true;
    });
  await untilAll('failed', /chmod 1777/);
  await filer.run(`chmod 1777 ${filer.pathOf(EXPORT.name)}/home`);
  await untilAll('serving', /(?:)/);

  const [a] = users.map(({ name }) => cluster.lab.machine(name));
  expect(a !== undefined, 'the node is there');
  expectEqual((await asUser(a, uid, 'echo hello > /srv/www/outside-1/html/index.html'))[1], '', 'what was written');
  await eventually('the page of the other node', PATIENCE_MS, async () => {
    const { stdout } = await cluster.client.exec(['curl', '-s', '-m', '20', '-H', 'Host: outside.example', `http://${NODE_B.ipv4}/`]); // prettier-ignore
    return stdout.trim() === 'hello';
  });
  measure('a site on it is served by both nodes once its directory could be created');

  const site = { id, uid, name: 'outside-1' };
  await checkExternalQuotas(cluster, { filer, storage, site, path: `${filer.pathOf(EXPORT.name)}/home` });
  measure("the site's quota is set through rpc.rquotad, and stops a write over NFS");

  await filer.changeExport(EXPORT.name, { fsid: 99 });
  await untilAll('failed', /another file system: fsid 99, not 11/);
  await filer.changeExport(EXPORT.name, { fsid: EXPORT.fsid });
  await untilAll('serving', /(?:)/);
  measure('another file system at the same path is not mounted; the site is back with the right one');

  await api.finish(await api.change('DELETE', `/sites/${id}`));
  await api.finish(await api.call('POST', `/sites/${id}/purge`, { confirm: 'outside-1' }));
  await removeSiteService(cluster, ADDRESS);
  await api.finish(await api.change('DELETE', `/stores/${storage.id}`));
  await eventually('the nodes to have let it go', PATIENCE_MS, async () => {
    return (await a.exec(['mountpoint', '-q', storage.path])).exitCode !== 0;
  });
  expectEqual(
    (await filer.run(`cat ${filer.pathOf(EXPORT.name)}/home/outside-1/html/index.html`)).trim(),
    'hello',
    'what stays',
  );
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const filer = await NfsStore.start(cluster.lab.machine(FILER.name), 'recommended', [EXPORT]);
  try {
    await prove(cluster, filer, measure);
  } finally {
    await filer.stop();
  }
}

export const storageExternal: Scenario = {
  name: 'storage-external',
  about: 'an external NFS server: every node probes it first, then sites are stored on it',
  run,
};
