import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { logInAs, PATIENCE_MS } from '../../shared/clients/browser.js';

/** Opens a tab in a new session, logs in as the admin, and waits for the dashboard. */
export async function openAdminPage(
  browser: Browser,
  baseURL: string,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const viewport = { width: 1280, height: 800 };
  const page = await browser.newPage({ baseURL, viewport, reducedMotion: 'reduce', ...options });
  page.setDefaultTimeout(PATIENCE_MS);
  await logInAs(page, 'admin', 'a password for tests only');
  await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
  return page;
}
