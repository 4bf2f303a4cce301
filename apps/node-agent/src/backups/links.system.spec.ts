import { chmod, readlink, symlink } from 'node:fs/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { swapWhenOpened } from '#libs/testing';
import { systemClock } from '../shared/clock.js';
import { BackupRig } from '../testing/backup-rig.js';
import { Restic } from './restic.js';
import { saveSite } from './save-store.js';

const OWN_UID = 30_080;

describe.runIf(process.getuid?.() === 0)('the links of a site', { timeout: 300_000 }, () => {
  let rig: BackupRig;

  const backUpOwn = (): Promise<unknown> => {
    const access = {
      to: { kind: 'folder', path: rig.disk },
      passwordFile: rig.passwordFile,
      sshKeyFile: null,
    } as const;
    const restic = new Restic(access, `${rig.base}/restic`, systemClock);
    return saveSite({ restic, clock: systemClock, store: rig.store, root: rig.root, site: 'own' });
  };

  beforeEach(async () => {
    rig = await BackupRig.create();
    for (const site of ['own', 'other']) await rig.addSite(site);
    await rig.write('other', 'html/wp-config.php', 'the secret of other');
    await chmod(`${rig.root}/other`, 0o710);
    await symlink('index.html', `${rig.root}/own/html/start`);
    expect(await rig.backUp()).not.toContain('missing');
  }, 120_000);
  afterEach(() => rig.remove());

  it.each([
    ['store', () => rig.backUp()],
    ['site', backUpOwn],
  ])('are saved as links, and not followed if they appear during a backup of the %s', async (_kind, backUp) => {
    const html = `${rig.root}/own/html`;
    for (const name of ['a', 'wp-config.php']) await rig.write('own', `html/d/${name}`, 'own');
    const swap = { uid: OWN_UID, trigger: `${html}/d/a`, directory: `${html}/d`, target: '../../other/html' };
    const { swapped } = await swapWhenOpened(swap);
    await backUp();
    await swapped;
    await rig.restore({ site: 'own' });
    expect(await rig.read('own', 'html/d/wp-config.php').catch(() => 'missing')).not.toContain('secret');
    expect([await readlink(`${html}/start`), await rig.read('own', 'html/start')]).toEqual(['index.html', 'own']);
  });
});
