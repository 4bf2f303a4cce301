import type { Locator, Page } from 'playwright-core';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import type { ScenarioCluster } from './cluster.js';
import type { ScenarioMember } from './machines.js';

export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
export const dialog = (page: Page): Locator => page.getByRole('dialog');
export const inDialog = (page: Page, name: string): Locator => dialog(page).getByRole('button', { name, exact: true });

/** Selects a hidden input by clicking the element that covers it, once that element has stopped moving. */
export async function pick(page: Page, around: string, input: Locator): Promise<void> {
  await page.locator(around, { has: input }).click();
  await eventually('what was clicked to be chosen', PATIENCE_MS, () => input.isChecked());
}

/** Pastes the host's key on the page _Add node_, and waits until the host has passed the test for its role. */
export async function testNode(cluster: ScenarioCluster, page: Page, member: ScenarioMember): Promise<void> {
  const key = await cluster.agent(member).joinKey();
  const verdict = page.getByRole('heading', { name: /passed all pre-cluster tests|can be added, with warnings/ });
  await page.goto('/panel/nodes');
  await button(page, 'Add node').click();
  await page.getByLabel('Node API key').fill(key);
  if (member.roles.includes('director')) {
    await page.getByRole('checkbox', { name: 'App server' }).uncheck();
    await verdict.waitFor({ state: 'hidden' });
    await page.getByRole('checkbox', { name: 'Director' }).check();
  }
  await verdict.waitFor({ timeout: PATIENCE_MS });
}

export async function addTestedNode(page: Page, { name }: ScenarioMember): Promise<void> {
  const warnings = page.getByLabel('Add it with these warnings');
  if ((await warnings.count()) > 0) await warnings.check();
  await page.getByLabel('Name in the cluster').fill(name);
  await button(page, `Add ‘${name}’`).click();
  await page.getByText('Node added successfully').waitFor({ timeout: PATIENCE_MS });
}

export async function removeNode(page: Page, { name }: ScenarioMember): Promise<void> {
  await page.goto('/panel/nodes');
  await page.getByRole('checkbox', { name: `Select ${name}` }).check();
  await button(page, 'With 1 selected node').click();
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await dialog(page).getByLabel(`Type ${name} to confirm`).fill(name);
  await page.keyboard.press('Enter');
  await dialog(page).waitFor({ state: 'hidden' });
  const row = page.getByRole('row', { name: new RegExp(`^Select ${name}`) });
  await row.waitFor({ state: 'detached', timeout: PATIENCE_MS });
}

/** Opens _Add service_, and fills in a service on a new virtual IP. */
export async function beginService(page: Page, name: string, address: string, port: number): Promise<void> {
  await page.goto('/panel/services');
  await button(page, 'Add service').first().click();
  await page.getByRole('radio', { name: 'Custom port', exact: true }).check();
  await page.getByRole('textbox', { name: /^Name/ }).fill(name);
  await page.getByRole('spinbutton', { name: /^Port/ }).fill(String(port));
  await page.getByRole('combobox', { name: /^Virtual IP/ }).selectOption({ label: 'A new virtual IP' });
  await page.getByRole('textbox', { name: /^New virtual IP/ }).fill(address);
}
