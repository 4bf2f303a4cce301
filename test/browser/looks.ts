import type { Page, Route } from 'playwright-core';
import { expect } from 'vitest';
import { eventually } from '../e2e/harness/hand-machine.js';
import { overflow, axeFaults, takePicture } from './browser.js';

/** axe at every width doubles the time of the browser's specs. */
const IS_THOROUGH = process.env['DIRECTORATE_AXE_WIDTHS'] === 'all';
const MANY = 10_000;

/** The list of services, the first with so many servers that no manager has to make them. */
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

/** What axe finds once the page's colours have come to rest. */
export async function settledFaults(page: Page, moreTags?: readonly string[]): Promise<string[]> {
  for (const waitMs of [400, 800, 1600]) {
    await page.waitForTimeout(waitMs);
    const found = await axeFaults(page, moreTags);
    if (found.length === 0 || waitMs === 1600) return found;
  }
  return [];
}

/** What stands on the page is fit for everybody: by axe in light and dark, and from 360 to 2560 pixels. */
export async function expectFit(page: Page, name: string, moreTags?: readonly string[]): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect.soft(await settledFaults(page, moreTags), `${name}, ${colorScheme}`).toEqual([]);
    await takePicture(page, `${name}-${colorScheme}`);
  }
  for (const width of [2560, 768, 360]) {
    await resize(page, width, 740);
    await eventually(`${name} to fit ${width} pixels`, 10_000, async () => (await overflow(page)) <= 0);
    if (IS_THOROUGH) expect.soft(await settledFaults(page, moreTags), `${name}, ${width} pixels`).toEqual([]);
  }
  await takePicture(page, `${name}-narrow`);
  await resize(page, 1280, 800);
}

/** A click before the page has its new size would go to where nothing is any more. */
async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.waitForFunction(
    `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(innerWidth === ${width}))))`,
  );
}

/** A change that is only tried, to see what it would do. */
export const TRIED = /virtual-services\/\w+\?dryRun=true/;
export const slowly = async (route: Route): Promise<void> => {
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  await route.continue();
};

/** As the API answers when somebody else was quicker. */
export const outdated = (route: Route): Promise<void> =>
  route.fulfill({
    ...{ status: 412, contentType: 'application/problem+json' },
    json: { type: '/problems/precondition-failed', title: 'It has changed', status: 412, code: 'precondition-failed' },
  });

/** Who works by keyboard is where it happened, though what was pressed has gone. */
export const focusAt = (page: Page, heading: string): Promise<void> =>
  page.locator('h1:focus').filter({ hasText: heading }).waitFor();
