import type { Page } from 'playwright-core';
import { logInAs, openBrowser, overflow, PATIENCE_MS, axeFaults, takePicture } from '../../shared/clients/browser.js';
import { ExplainedFailure } from '../../../lab/src/checks/failures.js';
import { eventually, expectEqual } from '../../../lab/src/checks/expect.js';
import { type Demonstration, ORIGIN } from './demonstration.js';

const OWN_PASSWORD = 'a password of their own';

/** A first visitor in Chromium, who logs in to the panel and follows its link to the guide. */
export class Tour {
  private constructor(
    readonly panel: Page,
    readonly guide: Page,
  ) {}

  static async take(demonstration: Demonstration, work: (tour: Tour) => Promise<void>): Promise<void> {
    const password = await demonstration.says(/one-time password (\S+)/);
    const browser = await openBrowser();
    const context = await browser.newContext({ baseURL: ORIGIN, reducedMotion: 'reduce' });
    context.setDefaultTimeout(PATIENCE_MS);
    try {
      const panel = await context.newPage();
      await logInAs(panel, 'admin', password);
      for (const label of ['New password, at least', 'New password again'])
        await panel.getByLabel(label).fill(OWN_PASSWORD);
      await panel.getByRole('button', { name: 'Set the password' }).click();
      const link = panel.getByRole('link', { name: 'Open the guide' });
      const [guide] = await Promise.all([context.waitForEvent('page'), link.click()]);
      await work(new Tour(panel, guide));
    } catch (cause) {
      const texts = await Promise.all(context.pages().map((page) => page.innerText('body').catch(String)));
      throw new ExplainedFailure(cause, texts.map((text) => text.replaceAll(/\n+/g, ' · ')).join('\n'));
    } finally {
      await browser.close();
    }
  }

  /** Presses a button, and returns the guide's response. */
  async press(name: string): Promise<string> {
    const [answer] = await Promise.all([
      this.guide.waitForResponse((response) => response.request().method() === 'POST'),
      this.guide.getByRole('button', { name, exact: true }).click(),
    ]);
    const text = (await answer.text()).trim();
    if (answer.status() !== 200) throw new Error(`${name}: ${answer.status()} ${text}`);
    await this.guide.getByRole('status').getByText(text).first().waitFor();
    return text;
  }

  async sees(machine: string, text: string | RegExp): Promise<void> {
    await this.guide.locator(`#${machine}`).getByText(text).waitFor();
  }

  /** Waits until the client has had this many further answers with no failure among them. */
  async counterGoesOn(answers: number): Promise<void> {
    const read = async (id: string): Promise<number> => Number(await this.guide.innerText(id));
    let since = { answered: 0, failed: -1 };
    await eventually('the counter to go on', PATIENCE_MS, async () => {
      const now = { answered: await read('#answered'), failed: await read('#failed') };
      if (now.failed !== since.failed || Number.isNaN(since.answered)) since = now;
      return now.answered >= since.answered + answers;
    });
  }

  async counter(): Promise<string> {
    return (await this.guide.innerText('dl')).replaceAll(/\s+/g, ' ');
  }

  /** Takes screenshots and checks accessibility, first narrow and dark, then wide and light. */
  async look(name: string): Promise<void> {
    for (const [width, colorScheme] of [
      [360, 'dark'],
      [1280, 'light'],
    ] as const) {
      for (const [title, page] of Object.entries({ panel: this.panel, guide: this.guide })) {
        await page.setViewportSize({ width, height: 1000 });
        await page.emulateMedia({ colorScheme });
        await takePicture(page, `${name} ${title} ${colorScheme}`);
      }
      expectEqual([await overflow(this.guide), await axeFaults(this.guide)], [0, []], `the guide at ${width} px`);
    }
  }
}
