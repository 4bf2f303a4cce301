import { execFile } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createRequire } from 'node:module';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { chromium, type Browser, type Page } from 'playwright-core';
import { onTestFailed } from 'vitest';
import { messageOf } from '#libs/errors';

export const CHROMIUM = '/usr/bin/chromium';
/**
 * The timeout for browser actions. It is only meant to catch hangs, because the browser shares the CPUs with other
 * tests and may be slow.
 */
export const PATIENCE_MS = 90_000;

const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

export interface AxeViolation {
  readonly id: string;
  readonly nodes: readonly { readonly html: string }[];
}

/** `executablePath` is Chromium, or a wrapper that starts Chromium on another machine. */
export function openBrowser(executablePath = CHROMIUM): Promise<Browser> {
  return chromium.launch({
    executablePath,
    timeout: PATIENCE_MS,
    args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage'],
  });
}

/** Returns the URL at which a browser reaches a server of this process. */
export const originOf = (server: Server): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

/** Runs a command that a page shows, and returns its output. */
export const printed = async (command: string): Promise<string> =>
  (await promisify(execFile)('bash', ['-c', command])).stdout.trim();

/** Returns axe's violations of any severity, for WCAG 2.2 A and AA and the rules with `moreTags`. */
export const axeFaults = (page: Page, moreTags: readonly string[] = []): Promise<string[]> =>
  faultsBy(page, [...WCAG, ...moreTags]);

/** Checks only the rules that a change of theme can break, on a page that has passed all others. */
export const colourFaults = (page: Page): Promise<string[]> => faultsBy(page, ['color-contrast', 'link-in-text-block']);

async function faultsBy(page: Page, tagsOrRules: readonly string[]): Promise<string[]> {
  if (await page.evaluate<boolean>(`typeof axe === 'undefined'`)) {
    await page.evaluate(await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  }
  // Without `resultTypes`, axe also describes each element that passed, which takes much of its time.
  const violations = await page.evaluate<AxeViolation[]>(
    `axe.run(document, { runOnly: ${JSON.stringify(tagsOrRules)}, resultTypes: ['violations'] }).then((found) => found.violations)`,
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`);
}

/** Pixels by which the page is wider than its window. */
export const overflow = (page: Page): Promise<number> =>
  page.evaluate<number>('document.documentElement.scrollWidth - document.documentElement.clientWidth');

export async function logInAs(page: Page, name: string, password: string): Promise<void> {
  await page.goto('/');
  await page.getByLabel('User name').fill(name);
  await page.getByLabel(/^Password/).fill(password);
  await page.getByRole('button', { name: 'Log in' }).click();
}

/** Makes a failing test print the page's text. Call it in `beforeEach`. */
export function tellPageOnFailure(page: Page): void {
  onTestFailed(async ({ task }) => {
    const text = await page.locator('body').innerText({ timeout: 2000 }).catch(messageOf);
    process.stderr.write(
      `The page ${page.url()} when "${task.name}" failed:\n${text.replaceAll(/\n+/g, ' · ').slice(0, 3000)}\n`,
    );
  });
}

/** Screenshots for the documentation are taken only if a directory is set. */
export async function takePicture(page: Page, name: string): Promise<void> {
  const folder = process.env['DIRECTORATE_SCREENSHOTS'];
  if (folder === undefined) return;
  await mkdir(folder, { recursive: true });
  await page.screenshot({ path: join(folder, `${name.replaceAll(/\W+/g, '-')}.png`), animations: 'disabled' });
}
