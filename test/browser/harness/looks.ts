import type { Page, Route } from 'playwright-core';
import { expect } from 'vitest';
import { eventually } from '../../e2e/harness/eventually.js';
import { axeFaults, colourFaults, overflow, takePicture } from '../../shared/clients/browser.js';
import { SMALL_CONTROLS } from './small-controls.js';

/** Running axe at every window width is optional, because it doubles the duration of the browser specs. */
const IS_THOROUGH = process.env['DIRECTORATE_AXE_WIDTHS'] === 'all';
const MANY = 10_000;

/** Fakes a service list whose first service has many servers, so that the manager need not create them. */
export async function manyServers(route: Route): Promise<void> {
  const answer = await route.fetch();
  const list = (await answer.json()) as { items: { realServers: { id: string; spec: { address: string } }[] }[] };
  const [first] = list.items;
  const [server] = first?.realServers ?? [];
  if (first === undefined || server === undefined) throw new Error('No server to multiply');
  first.realServers = Array.from({ length: MANY }, (_, at) => {
    const address = `10.99.${at >> 8}.${at & 255}`;
    return { ...server, id: `S${at}`, spec: { ...server.spec, address } };
  });
  await route.fulfill({ response: answer, json: list });
}

/** Finishes all fades and slides as soon as the page has started them. */
const AT_REST = `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => {
  for (const one of document.getAnimations()) if (Number.isFinite(one.effect.getComputedTiming().endTime)) one.finish();
  done();
})))`;

/** Checks the page once its colour transitions have finished. */
export async function settledFaults(
  page: Page,
  look: (page: Page) => Promise<string[]> = axeFaults,
): Promise<string[]> {
  let found: string[] = [];
  for (const waitMs of [0, 800, 1600]) {
    await page.waitForTimeout(waitMs);
    await page.evaluate(AT_REST);
    found = await look(page);
    if (found.length === 0) break;
  }
  return found;
}

const CUT_OFF_BUTTONS = `[...document.querySelectorAll('[role=dialog] footer button')]
  .filter((button) => button.scrollWidth > button.clientWidth + 1).map((button) => button.textContent)`;

const STRAY_EXPLANATIONS = `[...document.querySelectorAll('.pf-v6-c-radio__description, .pf-v6-c-check__description')]
  .filter((text) => {
    const option = text.parentElement;
    const labels = [option, option.nextElementSibling].map((one) => one?.querySelector(':scope > label'));
    const [box, own, next] = [text, ...labels].map((one) => one?.getBoundingClientRect());
    return own && next && box.height > 0 && next.top >= box.bottom && next.top - box.bottom <= box.top - own.bottom;
  }).map((text) => text.textContent)`;

/** Checks the page's accessibility with axe in the light and dark themes, and its layout from 360 to 2560 pixels. */
export async function expectFit(page: Page, name: string, moreTags?: readonly string[]): Promise<void> {
  const inBothThemes = async (where: string, picture?: string): Promise<void> => {
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      const look = colorScheme === 'dark' ? colourFaults : (on: Page) => axeFaults(on, moreTags);
      expect.soft(await settledFaults(page, look), `${where}, ${colorScheme}`).toEqual([]);
      if (picture !== undefined) await takePicture(page, `${picture}-${colorScheme}`);
    }
  };
  await loaded(page);
  await inBothThemes(name, name);
  expect
    .soft(await page.evaluate(STRAY_EXPLANATIONS), `the explanations of ${name} that stand near the wrong option`)
    .toEqual([]);
  for (const width of [2560, 768, 360]) {
    await resize(page, width, 740);
    await eventually(`${name} to fit ${width} pixels`, 10_000, async () => (await overflow(page)) <= 0);
    if (IS_THOROUGH) await inBothThemes(`${name}, ${width} pixels`);
  }
  expect.soft(await page.evaluate(CUT_OFF_BUTTONS), `the buttons of ${name} that cut off their text`).toEqual([]);
  expect.soft(await page.evaluate(SMALL_CONTROLS), `the controls of ${name} that are too small to tap`).toEqual([]);
  await takePicture(page, `${name}-narrow`);
  await resize(page, 1280, 800);
}

/** Waits for the page to load, because an empty page would pass every check. */
async function loaded(page: Page): Promise<void> {
  const waiting = page
    .locator('.pf-v6-l-bullseye > [role=progressbar]')
    .or(page.getByText('Loading', { exact: true }).and(page.locator(':not(.topology-waiting)')));
  await expect.poll(() => waiting.count()).toBe(0);
}

/** PatternFly shows the menu beside the content in windows of at least this many pixels. */
const MENU_OPENS_AT_WIDTH = 1200;

/** Resizes the window and waits for the new layout, because a click before then could miss its target. */
export async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  const drawn = `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(innerWidth))))`;
  // `waitForFunction` is not used, because the panel's Content Security Policy blocks its second poll.
  await expect.poll(() => page.evaluate(drawn)).toBe(width);
  if ((await page.locator('.pf-v6-c-page__sidebar').count()) === 0) return;
  // The menu narrows the content, and opens only some time after the window has grown.
  const isMenuOpen = async (): Promise<boolean> => ((await page.locator('main').boundingBox())?.x ?? 0) > 280;
  await expect.poll(isMenuOpen).toBe(width >= MENU_OPENS_AT_WIDTH);
}

/** Matches a dry run of a change. */
export const TRIED = /virtual-services\/\w+\?dryRun=true/;
export const slowly = async (route: Route): Promise<void> => {
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  await route.continue();
};

/** Responds as the API does when another user has changed the object first. */
export const outdated = (route: Route): Promise<void> =>
  route.fulfill({
    status: 412,
    contentType: 'application/problem+json',
    json: { type: '/problems/precondition-failed', title: 'It has changed', status: 412, code: 'precondition-failed' },
  });

/** Checks that the keyboard focus moved to this heading after the pressed control disappeared. */
export const focusAt = (page: Page, heading: string): Promise<void> =>
  page.locator('h1:focus').filter({ hasText: heading }).waitFor();
