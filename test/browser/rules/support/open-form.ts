import type { Locator, Page } from 'playwright-core';
import type { Control, HeldRequest } from './page-script.js';

/** What to press, as `NAME` or `REGION > NAME`, or the values to enter by the labels of their inputs. */
export type Step = string | Readonly<Record<string, string>>;

const call = <T>(page: Page, name: string, ...args: readonly unknown[]): Promise<T> =>
  page.evaluate<T>(`walk.${name}(...${JSON.stringify(args)})`);

/** A form that the browser shows, with all its sections unfolded. */
export class OpenForm {
  private constructor(
    private readonly page: Page,
    readonly root: Locator,
  ) {}

  /** `within` selects a form that is a part of its page. Any other form is a dialog. */
  static async open(
    page: Page,
    url: string,
    steps: readonly Step[],
    within?: string,
    isHeld = false,
  ): Promise<OpenForm> {
    await call(page, 'visit', `/panel${url}`, isHeld);
    const form = new OpenForm(page, within === undefined ? page.getByRole('dialog') : page.locator(within).last());
    for (const step of steps) await (typeof step === 'string' ? form.press(step) : form.fill(step));
    return form;
  }

  async enter(): Promise<void> {
    await this.root.evaluate((element: { dataset: Record<string, string> }) => void (element.dataset['walked'] = ''));
    await call(this.page, 'enter');
  }

  read(): Promise<Control[]> {
    return call(this.page, 'read');
  }

  /** Returns false if the form has no such input. */
  write(label: string, value: string): Promise<boolean> {
    return call(this.page, 'write', label, value);
  }

  /** Returns the request that the form would send now, or null if it cannot be saved. */
  submitHeld(): Promise<HeldRequest | null> {
    return call(this.page, 'submit');
  }

  /** Returns the request of the last step, for a button that acts without a form. */
  takeHeld(): Promise<HeldRequest | null> {
    return call(this.page, 'takeHeld');
  }

  /** Returns the body of the page's last POST request, which the browser's own tools cannot read. */
  readPosted(): Promise<Record<string, unknown>> {
    return call(this.page, 'readPosted');
  }

  get saveButton(): Locator {
    return this.root
      .locator('button[type=submit]')
      .or(this.root.getByRole('button', { name: /^(Save|Create)$/ }))
      .first();
  }

  private async press(step: string): Promise<void> {
    const [name = '', region] = step.split(' > ').toReversed();
    const scope = region === undefined ? this.page : this.page.getByRole('region', { name: region, exact: true });
    const [menuItem, tab, button, toggle] = (['menuitem', 'tab', 'button', 'switch'] as const).map((role) =>
      scope.getByRole(role, { name, exact: true }),
    ) as [Locator, Locator, Locator, Locator];
    // A switch is covered by its label.
    await menuItem.or(tab).or(button).or(toggle).last().dispatchEvent('click');
  }

  private async fill(values: Exclude<Step, string>): Promise<void> {
    await this.enter();
    for (const [label, value] of Object.entries(values)) {
      if (await this.write(label, value)) continue;
      const labels = (await this.read()).map((control) => control.label);
      throw new Error(`The form has no input "${label}", but these: ${labels.join('; ')}`);
    }
  }
}
