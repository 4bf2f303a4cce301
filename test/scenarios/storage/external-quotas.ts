import { mustRun } from '../../../lab/src/index.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_B } from '../support/machines.js';
import type { NfsStore } from '../support/nfs-store.js';
import { eventually, expect, expectEqual, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { asUser, type MadeSite, type SharedStorage } from '../support/shared-storage.js';

const MIB = 1024 ** 2;

interface QuotaPlace {
  readonly filer: NfsStore;
  readonly storage: SharedStorage;
  /** The store's directory on the server itself. */
  readonly path: string;
  readonly site: MadeSite;
}

/** Sets a site's quota through a real rpc.rquotad, after each mistake that an admin can make on the way. */
export async function checkExternalQuotas(
  cluster: ScenarioCluster,
  { filer, storage, path, site }: QuotaPlace,
): Promise<void> {
  const { api } = cluster;
  const untilText = (read: () => Promise<string>, pattern: RegExp): Promise<unknown> =>
    eventually(String(pattern), PATIENCE_MS, async () => {
      const text = await read();
      waitUnless(pattern.test(text), text);
      return true;
    });
  const untilShown = (url: string, pattern: RegExp): Promise<unknown> =>
    untilText(async () => JSON.stringify(await api.get(url)), pattern);
  const setPath = (to: string): Promise<string> =>
    mustRun(cluster.client, [...cluster.cliArgv, 'stores', 'update', storage.name, '--quota-path', to]);
  const setQuota = (quotaBytes: number): Promise<unknown> =>
    api.change('PATCH', `/sites/${site.id}`, { spec: { quotaBytes, quotaFiles: 500 } });
  const untilLimit = (kib: number): Promise<unknown> =>
    untilText(
      () => filer.run(`repquota -n -O csv $(stat -c %m ${path})`),
      new RegExp(`#${site.uid},.*,0,${kib},.*,0,500,`),
    );
  const write = (): Promise<[number, string]> =>
    asUser(
      cluster.lab.machine(NODE_B.name),
      site.uid,
      `dd if=/dev/zero of=${storage.path}/${site.name}/html/big bs=1M count=3 conv=fsync status=none`,
    );
  const store = `/stores/${storage.id}`;

  await setQuota(2 * MIB);
  await setPath(path);
  await untilShown(store, /Start rpcbind and rpc.rquotad/);
  await filer.startQuotaService('--no-setquota');
  await setPath('/nowhere');
  await untilShown(store, /no user quotas at \/nowhere/);
  await setPath(path);
  await untilShown(store, /with --setquota/);
  await untilShown('/alarms', /The quotas on the store \w+ cannot be set/);
  await filer.startQuotaService('--setquota');
  await untilShown(store, /The quotas of all sites are set/);
  await untilLimit(2048);
  const [, refusal] = await write();
  expect(refusal.includes('quota exceeded'), `a write beyond the quota gave "${refusal}"`);

  await setQuota(4 * MIB * MIB);
  await untilShown(store, /too large for rpc.rquotad/);
  await setQuota(8 * MIB);
  await untilLimit(8192);
  expectEqual(await write(), [0, ''], 'a write within the raised quota');
  await untilShown(`/sites/${site.id}`, /"usedBytes":3\d{6}\b/);
  await setPath('none');
  await untilShown(store, /"quotas":null/);
}
