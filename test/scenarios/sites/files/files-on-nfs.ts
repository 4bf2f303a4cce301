import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeProgram } from '#libs/host';
import { eventually, expect, expectEqual, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/index.js';
import type { ScenarioCluster } from '../../support/cluster.js';
import { KEEPER, NODE_A, NODE_B, virtualIp } from '../../support/machines.js';
import { createSite, fetchPage } from '../../support/nfs-sites.js';
import type { Scenario } from '../../support/scenario.js';
import { removeSiteService } from '../../support/service.js';
import { asUser, QUOTA_BYTES, SILENCE_STORE_FOR_NODE_A } from '../../support/shared-storage.js';

const ADDRESS = virtualIp('ipv4', 98);
const SITE = 'edited';

/** Uses the file manager through the command line. */
class Editor {
  constructor(
    readonly cluster: ScenarioCluster,
    readonly directory: string,
  ) {}

  run(verb: string, ...words: string[]): Promise<string> {
    const { client, cliArgv } = this.cluster;
    return mustRun(client, [...cliArgv, 'files', verb, SITE, ...words], { timeoutMs: PATIENCE_MS });
  }

  async save(path: string, contents: string | Buffer): Promise<void> {
    await writeFile(join(this.directory, 'page.html'), contents);
    await this.run('upload', join(this.directory, 'page.html'), path, '--replace');
  }

  async expectServed(text: string): Promise<void> {
    for (const { name, ipv4 } of [NODE_A, NODE_B]) {
      const isServed = async (): Promise<boolean> => (await fetchPage(this.cluster, SITE, ipv4, '/page.html')) === text;
      await eventually(`${name} to serve "${text}"`, PATIENCE_MS, isServed);
    }
  }
}

async function expectNoSpace(action: Promise<unknown>): Promise<void> {
  const refusal = await action.then(() => 'it has succeeded', String);
  expect(refusal.includes('free space'), `beyond the quota: ${refusal}`);
}

async function exceedQuota(editor: Editor, uid: number): Promise<void> {
  const { cluster, directory } = editor;
  await expectNoSpace(editor.save('html/page.html', Buffer.alloc(2 * QUOTA_BYTES, 'x')));
  await pipeProgram({ program: 'tar', args: ['-czf', join(directory, 'big.tar.gz'), '-C', directory, 'page.html'] });
  await editor.run('upload', join(directory, 'big.tar.gz'), '/');
  await expectNoSpace(editor.run('unpack', 'big.tar.gz', 'html', '--replace'));
  await expectNoSpace(editor.run('unpack', 'big.tar.gz', 'new'));
  await editor.save('ballast', randomBytes(0.75 * QUOTA_BYTES));
  // A file of this size is not checked in advance, so the NFS server refuses it during the save.
  await expectNoSpace(editor.save('html/page.html', randomBytes(0.5 * QUOTA_BYTES)));
  await expectNoSpace(editor.run('pack', 'ballast.zip', 'ballast'));
  // The errors of the earlier writes must not fail an archive that fits.
  await editor.run('unpack', 'pages.zip', 'copy', '--replace');
  const find = `find /srv/www/${SITE}/ -path '*/.directorate-unfinished*' -o -name '.nfs*'`;
  expectEqual(await asUser(cluster.lab.machine(NODE_B.name), uid, find), [0, ''], 'the unfinished files');
}

/** The manager tries the first node first. */
async function saveBesideHungMount(editor: Editor): Promise<void> {
  const server = editor.cluster.lab.machine(KEEPER.name);
  await mustRun(server, ['nft', SILENCE_STORE_FOR_NODE_A]);
  try {
    await editor.save('html/page.html', 'second');
    await editor.save('html/page.html', 'third');
  } finally {
    await mustRun(server, ['nft', 'delete', 'table', 'inet', 'scenario']);
  }
  await editor.expectServed('third');
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api } = cluster;
  await api.run('POST', '/addresses', { body: { spec: { address: ADDRESS } } });
  const { id, uid } = await createSite(cluster, SITE, { virtualIp: ADDRESS, php: false, quotaBytes: QUOTA_BYTES });
  const editor = new Editor(cluster, await mkdtemp(join(tmpdir(), 'dfiles-')));
  try {
    await editor.save('html/page.html', 'first');
    await editor.run('pack', 'pages.zip', 'html');
    await editor.run('remove', 'html/page.html');
    await editor.run('unpack', 'pages.zip', '--replace');
    await editor.expectServed('first');
    measure('a page is uploaded, packed, deleted and unpacked, and both nodes serve it');
    await exceedQuota(editor, uid);
    expectEqual(await editor.run('download', 'html/page.html', '-'), 'first', 'the page after the refusals');
    measure('saves and an archive beyond the quota are refused, and leave the page as it was');
    await saveBesideHungMount(editor);
    measure("a save succeeds while one node's mount hangs");
  } finally {
    await rm(editor.directory, { recursive: true });
  }
  await api.finish(await api.change('DELETE', `/sites/${id}`));
  await removeSiteService(cluster, ADDRESS);
}

export const filesOnNfs: Scenario = {
  name: 'files-on-nfs',
  about: 'the file manager works on NFS, keeps the old file at the quota, and avoids a node whose mount hangs',
  run,
};
