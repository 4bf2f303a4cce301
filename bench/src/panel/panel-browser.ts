import type { BrowserContext, CDPSession, Page } from 'playwright-core';
import { openBrowser } from '../../../test/shared/clients/browser.js';
import type { BenchManager } from './bench-manager.js';

export const SLOW_DOWN = 4;
export const WINDOW = { width: 1440, height: 900 };

/** Throttles the tab's CPU to the speed of a cheap laptop. */
export async function slowDown(page: Page): Promise<CDPSession> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: SLOW_DOWN });
  return devTools;
}

/** Runs the work in a browser where the admin is logged in, then closes the browser. */
export async function inBrowser<T>(
  manager: BenchManager,
  work: (context: BrowserContext, page: Page) => Promise<T>,
): Promise<T> {
  const browser = await openBrowser();
  try {
    const context = await browser.newContext({ viewport: WINDOW, baseURL: manager.origin });
    const data = { ...manager.credentials, cookie: true };
    const answer = await context.request.post('/api/v1/sessions', { data, headers: { origin: manager.origin } });
    if (!answer.ok()) throw new Error(`login: ${answer.status()} ${await answer.text()}`);
    return await work(context, await context.newPage());
  } finally {
    await browser.close();
  }
}
