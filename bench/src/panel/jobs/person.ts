import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { Keys } from '../../../../test/browser/harness/keys.js';

const CLICK_MS = 900;
const KEY_MS = 110;

/** Simulates a user who works in the panel at a human pace, and counts that user's actions. */
export class Person {
  clicks = 0;
  keys = 0;
  readonly keyboard: Keys;

  constructor(readonly page: Page) {
    this.keyboard = new Keys(page, (key) => this.press(key));
  }

  /** Clicks an element. The time that a person needs to aim starts when the element is visible. */
  async click(target: Locator): Promise<void> {
    await target.waitFor();
    await sleep(CLICK_MS);
    await target.click();
    this.clicks += 1;
  }

  button(name: string): Promise<void> {
    return this.click(this.page.getByRole('button', { name, exact: true }).first());
  }

  confirm(name: string): Promise<void> {
    return this.click(this.page.getByRole('dialog').getByRole('button', { name, exact: true }));
  }

  link(name: string): Promise<void> {
    return this.click(this.page.getByRole('link', { name, exact: true }).first());
  }

  async press(key: string): Promise<void> {
    await Promise.all([this.page.keyboard.press(key), sleep(KEY_MS)]);
    this.keys += 1;
  }

  /** Types the text and then presses the key `last`. If the field does not have the focus, one click is counted too. */
  async type(field: Locator, text: string, last: 'Tab' | 'Enter' = 'Enter'): Promise<void> {
    await field.waitFor();
    if ((await field.and(this.page.locator(':focus')).count()) === 0) await this.click(field);
    for (const key of text) await this.press(key);
    await this.press(last);
  }

  async paste(field: Locator, text: string): Promise<void> {
    await this.click(field);
    await this.page.keyboard.insertText(text);
    this.keys += 1;
  }

  sees(words: string | RegExp): Promise<void> {
    return this.page.getByText(words).filter({ visible: true }).first().waitFor();
  }

  isAt(heading: string): Promise<void> {
    return this.page.getByRole('heading', { name: heading, exact: true, level: 1 }).waitFor();
  }
}
