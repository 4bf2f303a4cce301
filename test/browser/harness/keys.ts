import type { Page } from 'playwright-core';

/** More than the number of tab stops on any page. */
const STOPS = 150;

/** The accessible name of the focused element: its label, or the text of a button or link. */
const FOCUSED = `(() => {
  const { activeElement: here } = document;
  const label = here.getAttribute('aria-label') ?? here.labels?.[0]?.textContent ??
    (here.matches('button, a') ? here.textContent : '');
  return label.trim();
})()`;

/** Simulates a user who has only a keyboard. */
export class Keys {
  constructor(
    readonly page: Page,
    private readonly hit = (key: string): Promise<void> => page.keyboard.press(key),
  ) {}

  /** Presses Tab until the element has the focus, then types over its content. */
  async to(name: RegExp, text?: string): Promise<void> {
    await this.go('Tab', name);
    if (text === undefined) return;
    await this.page.keyboard.press('Control+a');
    await this.page.keyboard.type(text);
  }

  /** Selects a radio button with the arrow keys, because Tab stops at only one button of a group. */
  async choose(first: RegExp, name: RegExp): Promise<void> {
    await this.go('Tab', first);
    await this.go('ArrowDown', name);
  }

  async press(name: RegExp, key: 'Enter' | 'Space'): Promise<void> {
    await this.go('Tab', name);
    await this.hit(key);
  }

  private async go(key: 'Tab' | 'ArrowDown', name: RegExp): Promise<void> {
    const seen = new Set<string>();
    for (let stop = 0; stop < STOPS; stop += 1) {
      const here = await this.page.evaluate<string>(FOCUSED);
      if (name.test(here)) return;
      seen.add(here.slice(0, 40));
      await this.hit(key);
    }
    throw new Error(`${key} never came to ${String(name)}, only to ${[...seen].join(' | ')}`);
  }
}
