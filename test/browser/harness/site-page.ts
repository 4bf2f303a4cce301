import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { PATIENCE_MS } from '../../shared/clients/browser.js';

const OPERATOR_WORDS = /.*\b(?:nodes?|stores?|uid|cgroups?|agents?|app servers?|filer-\d|director-\d)\b.*/gi;

export const listSiteTabs = (page: Page) => page.getByRole('navigation', { name: 'Site sections' }).getByRole('link');

export async function openSiteTab(page: Page, name: string): Promise<void> {
  const link = listSiteTabs(page).getByText(name, { exact: true });
  await link.click();
  await link.and(page.locator('[aria-current=page]')).waitFor();
}

export async function chooseAction(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'More actions', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Checks that the loaded page, with its tooltips and folded sections, says nothing about the cluster's parts. */
export async function expectOwnerWords(page: Page): Promise<void> {
  await expect.poll(() => page.getByRole('progressbar', { name: 'Loading' }).count(), { timeout: PATIENCE_MS }).toBe(0);
  const text = await page.evaluate<string>(`[...document.querySelectorAll('body *')].flatMap((element) =>
    [element.title, element.ariaLabel, ...[...element.childNodes].map((child) => child.nodeValue)]).join('\\n')`);
  expect.soft(text.match(OPERATOR_WORDS), page.url()).toBeNull();
}
