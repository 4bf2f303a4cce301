import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { FileHost, OWNER_PASSWORD } from '../../../e2e/harness/file-host.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS, tellPageOnFailure } from '../../../shared/clients/browser.js';
import { createZip } from '../../../shared/zip-archive.js';
import { expectFit } from '../../harness/looks.js';

let host: FileHost;
let browser: Browser;
let page: Page;

const manager = () => page.getByRole('region', { name: 'File manager' });
const dialog = () => page.getByRole('dialog');
const button = (name: string, within = manager()) => within.getByRole('button', { name, exact: true });

async function openWith(script: string): Promise<void> {
  await host.clear();
  await host.shell(`cd html; ${script}`);
  await page.goto(`/panel/sites/${host.siteId}/files`);
  await manager().getByRole('row').first().waitFor();
}

async function choose(name: string, action: string): Promise<void> {
  await button(`Actions: ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

async function answer(text: string): Promise<void> {
  await dialog().getByRole('textbox').fill(text);
  await page.keyboard.press('Enter');
  await dialog().waitFor({ state: 'hidden' });
}

async function pick(name: string, buffer: Buffer): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Upload').click()]);
  await chooser.setFiles({ name, buffer, mimeType: 'application/json' });
}

beforeAll(async () => {
  host = await FileHost.start(61_872);
  browser = await openBrowser();
  const baseURL = originOf(host.cluster.manager.server);
  page = await browser.newPage({ baseURL, viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  await logInAs(page, 'owner', OWNER_PASSWORD);
  await page.waitForURL(/\/sites/);
});
beforeEach(() => tellPageOnFailure(page));
afterAll(async () => {
  await browser.close();
  await host.stop();
});

it('shows odd names as text, and opens, downloads and renames them', async () => {
  await openWith(
    String.raw`mkdir '2024 #%41&+'; (cd 2024*; echo in > a.png); touch '<b>"x"' $'l\xe9\no' .htaccess index.php`,
  );
  await manager().getByRole('checkbox', { name: 'Select <b>"x"' }).check();
  await expectFit(page, 'file-manager');
  await choose(String.raw`l\xe9\x0ao`, 'Rename');
  await answer('léo');
  await button('2024 #%41&+').click();
  await button('a.png').waitFor();
  await page.reload();
  const [download] = await Promise.all([page.waitForEvent('download'), button('a.png').click()]);
  expect([download.suggestedFilename(), await readFile(await download.path(), 'utf8')]).toEqual(['a.png', 'in\n']);
  await page.goBack();
  await button('léo').waitFor();
  const [archive] = await Promise.all([page.waitForEvent('download'), choose('2024 #%41&+', 'Download')]);
  expect(archive.suggestedFilename()).toBe('2024 #%41&+.zip');
  expect(await readFile(await archive.path(), 'latin1')).toContain('/a.png');
});

it('uploads a dropped directory with more than 100 files, and pages through them', async () => {
  const local = join(host.rig.root, 'theme');
  await mkdir(join(local, 'empty'), { recursive: true });
  for (let at = 100; at <= 201; at++) await writeFile(join(local, `${at}.css`), String(at));
  await openWith('touch index.php');
  const { x = 0, y = 0 } = (await button('index.php').boundingBox()) ?? {};
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [local], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x, y, data });
  await manager()
    .getByRole('progressbar', { name: /^Uploading/ })
    .waitFor();
  await manager()
    .getByText('103 files uploaded.')
    .waitFor({ timeout: 3 * PATIENCE_MS });
  expect(await host.shell(`diff -r ${local} html/theme`)).toBe('');
  await button('theme').click();
  await button('Next').click();
  await button('201.css').waitFor();
  await manager().getByLabel('Find in this directory').fill('150');
  await button('150.css').waitFor();
}, 400_000);

it('asks before it replaces a file, and names a file that does not fit', async () => {
  await openWith('echo old > a.json; fallocate -l 45M filler');
  await pick('a.json', Buffer.from('new'));
  await manager().getByText('1 file already exists').waitFor();
  await pick('big.bin', Buffer.alloc(5 * 2 ** 20));
  await manager().getByText('not enough free space for html/big.bin').waitFor();
  await expectFit(page, 'file-uploads');
  expect(await host.shell('cat html/a.json')).toBe('old');
  await button('Replace').click();
  await manager().getByText('1 file uploaded.').waitFor();
  expect(await host.shell('cat html/a.json')).toBe('new');
});

it("keeps a file's encoding and line ends, and loses the work of neither of two editors unasked", async () => {
  const stored = () => readFile(join(host.home, 'html/a.php'), 'latin1');
  await openWith(String.raw`printf 'gr\xfc\xdf \x80\x81\r\n' > a.php`);
  await button('a.php').click();
  await dialog().getByText('This file is not in UTF-8.').waitFor();
  await expectFit(page, 'file-editor-encoding');
  await dialog().getByLabel('Encoding').selectOption('windows-1252');
  const text = dialog().getByLabel('Contents');
  await text.fill(`${await text.inputValue()}5 €\n`);
  await page.keyboard.press('Control+s');
  await dialog().getByText('Saved.', { exact: true }).waitFor();
  expect(await stored()).toBe('gr\xfc\xdf \x80\x81\r\n5 \x80\r\n');

  await host.shell('printf theirs > html/a.php');
  await text.fill('mine');
  await button('Save', dialog()).click();
  await dialog().getByText('was changed after you opened it').waitFor();
  await expectFit(page, 'file-editor');
  await page.keyboard.press('Escape');
  await dialog().getByText('Your changes are not saved.').waitFor();
  expect([await stored(), await text.inputValue()]).toEqual(['theirs', 'mine']);
  await button('Discard mine and reload', dialog()).click();
  await expect.poll(() => text.inputValue()).toBe('theirs');

  await host.shell('printf again > html/a.php');
  await text.fill('mine');
  await button('Save', dialog()).click();
  await button('Overwrite with my version', dialog()).click();
  await dialog().getByText('Saved.', { exact: true }).waitFor();
  expect(await stored()).toBe('mine');
});

it('asks for the encoding of a ZIP archive whose names are not UTF-8', async () => {
  const archive = createZip([{ name: 'Отчёт.txt', encoding: 'CP866' }]);
  await openWith(`echo ${archive.toString('base64')} | base64 -d > a.zip`);
  await choose('a.zip', 'Unpack');
  await button('Unpack', dialog()).click();
  await dialog().getByText('in a.zip is not UTF-8').waitFor();
  await dialog().getByLabel('Encoding of the names').selectOption({ label: 'Cyrillic (cp866)' });
  await expectFit(page, 'file-unpack-encoding');
  await button('Unpack', dialog()).click();
  await button('Отчёт.txt').waitFor();
});

it('says which names of a tar archive are not UTF-8', async () => {
  await openWith(String.raw`touch $'Men\xfc.txt'; tar cf a.tar --remove-files Men*`);
  await choose('a.tar', 'Unpack');
  await button('Unpack', dialog()).click();
  await dialog()
    .getByText(String.raw`Men\xfc.txt`)
    .waitFor();
  await expectFit(page, 'file-unpack-warning');
  await dialog().getByText('Close', { exact: true }).click();
  await button(String.raw`Men\xfc.txt`).waitFor();
});

it('creates, packs, unpacks, protects, moves and deletes', async () => {
  await openWith('touch a');
  await button('New file').click();
  await answer('b');
  await button('b').waitFor();
  await manager().getByLabel('Select all on this page').check();
  await button('Pack').click();
  await answer('both.zip');
  await choose('both.zip', 'Unpack');
  await button('Unpack', dialog()).click();
  await button('Replace existing files', dialog()).click();
  await button('Set permissions').click();
  await dialog().getByRole('group', { name: 'Others' }).getByLabel('Read').uncheck();
  await expectFit(page, 'file-permissions');
  await button('Save', dialog()).click();
  await button('Move').click();
  await answer('html/sub');
  await choose('both.zip', 'Delete');
  await button('Delete', dialog()).click();
  await dialog().waitFor({ state: 'hidden' });
  expect(await host.shell('find html -type f -printf "%P %m\\n" | sort')).toBe('sub/a 640\nsub/b 640');
});
