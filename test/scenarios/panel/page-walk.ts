import type { Page } from 'playwright-core';
import { eventually, expect, expectEqual, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { overflow, takePicture } from '../../shared/clients/browser.js';

const LIST_LINKS = `[...document.querySelectorAll('nav a[href^="/panel/"]')].map((link) => link.getAttribute('href'))`;
const LOADING = '.pf-v6-l-bullseye > [role=progressbar], main p:text-is("Loading")';
/** The dashboard loads its topology only when that comes into view. */
const SHOW_TOPOLOGY = `document.querySelector('.topology-waiting')?.scrollIntoView()`;

async function untilLoaded(page: Page, path: string): Promise<void> {
  await page.locator('main h1').waitFor();
  await eventually(`${path} has loaded`, PATIENCE_MS, async () => {
    await page.evaluate(SHOW_TOPOLOGY);
    return (await page.locator(LOADING).count()) === 0;
  });
}

/** Opens every page that menus and tabs lead to from `start`, and returns how many there are. */
export async function walkPages(page: Page, start: string): Promise<number> {
  const paths = new Set([start]);
  for (const path of paths) {
    await page.goto(path);
    await untilLoaded(page, path);
    await takePicture(page, `admin${path}`);
    const errors = page.locator('.pf-v6-c-alert').filter({ hasText: 'Trace ID' });
    expectEqual(await errors.allInnerTexts(), [], `the errors on ${path}`);
    expect((await overflow(page)) <= 0, `${path} is wider than its window`);
    for (const link of await page.evaluate<string[]>(LIST_LINKS)) paths.add(link);
  }
  return paths.size;
}
