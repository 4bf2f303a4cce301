import type { Locator, Page } from 'playwright-core';

export const menuOf = (page: Page): Locator => page.getByRole('navigation', { name: 'Main navigation' });

/** Opens an entry of the menu, and then one of its pages, whether those are tabs or a submenu. */
export async function openMenu(page: Page, entry: string, view?: string): Promise<void> {
  await menuOf(page).getByRole('link', { name: entry, exact: true }).click();
  if (view === undefined) return;
  const views = page.getByRole('navigation', { name: entry, exact: true }).or(menuOf(page).locator('.submenu'));
  await views.getByRole('link', { name: view, exact: true }).click();
}
