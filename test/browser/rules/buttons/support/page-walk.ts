import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from 'playwright-core';

/** How long a page must be without requests before its buttons count as complete. */
const QUIET_MS = 40;
/** A request that waits for a node can take minutes, and the page shows its other buttons meanwhile. */
const SLOW_REQUEST_MS = 4_000;
const MAX_PRESSES_IN_A_ROW = 4;

/**
 * Runs in the page. The top layer is the open menu, or else the open dialog, or else the main area. Table rows that
 * show the same states have the same buttons, so only the first of them is listed.
 */
const CONTROLS = String.raw`(() => {
  const textOf = (element) => (element?.textContent ?? '').trim();
  const dialog = [...document.querySelectorAll('[role=dialog]')].at(-1);
  const menu = [...document.querySelectorAll('[role=menu]')].find((one) => one.checkVisibility());
  const layer = menu ?? dialog ?? document.querySelector('main');
  const controls = new Map();
  for (const one of layer.querySelectorAll('button, [role=switch], thead input[type=checkbox]')) {
    const row = one.closest('tbody tr');
    const text = (row && textOf(one)) || one.ariaLabel || textOf(one) || textOf(one.closest('label'));
    const isIdle = one.matches(':disabled, [aria-disabled=true], th button, [role=tab], [role=option]');
    if (isIdle || !one.checkVisibility() || /^(Close|Copy|Try again)/.test(text) || (dialog && text === 'Cancel')) continue;
    const states = [...(row?.querySelectorAll('.pf-v6-c-label') ?? [])].map(textOf);
    const key = [one.closest('table, section[aria-label]')?.ariaLabel, row && !textOf(one) ? 'row' : text, ...states];
    if (!controls.has(key.join())) controls.set(key.join(), { element: one, text, heading: textOf(one.closest('.page-head')?.querySelector('h1')) });
  }
  const readForm = (fiber) => fiber && (fiber.memoizedProps?.send && fiber.memoizedProps.submit ? fiber.memoizedProps : readForm(fiber.return));
  const form = dialog && !menu ? readForm(Object.entries(dialog).find(([name]) => name.startsWith('__reactFiber'))[1]) : null;
  return { controls, dialog, menu, form };
})()`;

const LIST = `(({ controls, dialog, menu, form }) => ({
  controls: [...controls].map(([key, { text, heading }]) => ({ key, text, heading })), isPage: !dialog && !menu, isForm: Boolean(form),
}))(${CONTROLS})`;

/** A form whose fields are still empty cannot be submitted, so the walk calls the function that it would submit with. */
const SUBMIT = `(({ dialog, form }) => {
  const button = dialog.querySelector('footer [type=submit]:enabled');
  if (button && form.isReady !== false) button.click();
  else Promise.try(form.send, { over: null, dryRun: false }).catch(() => {});
})(${CONTROLS})`;

const CLOSE_LAYER = `(({ dialog, menu }) => {
  if (menu) document.body.click();
  else (dialog?.querySelector('[aria-label=Close]') ?? [...(dialog?.querySelectorAll('footer button') ?? [])].at(-1))?.click();
  return Boolean(menu ?? dialog);
})(${CONTROLS})`;

interface Control {
  readonly key: string;
  readonly text: string;
  /** Empty unless the control is beside the page's heading, where all tabs of an object have the same controls. */
  readonly heading: string;
}

interface Layer {
  readonly controls: readonly Control[];
  readonly isPage: boolean;
  readonly isForm: boolean;
}

/** Presses every button of a page, also those in its menus and dialogs, and submits every form that opens. */
export class PageWalk {
  /** The buttons that have led to what is happening now. Empty while the page loads. */
  trail: readonly Control[] = [];
  pressCount = 0;
  private readonly running = new Map<Request, number>();
  private readonly readUrls = new Set<string>();
  private readonly seenBesideHeadings = new Set<string>();
  private lastActivityMs = 0;

  constructor(private readonly page: Page) {
    const end = (request: Request): void => {
      if (this.running.delete(request)) this.lastActivityMs = performance.now();
    };
    page.on('request', (request) => {
      const url = request.url();
      const isPoll = request.method() === 'GET' && this.readUrls.has(url);
      this.readUrls.add(url);
      if (!isPoll && !url.includes('/events/stream')) this.running.set(request, performance.now());
    });
    page.on('requestfinished', end).on('requestfailed', end);
  }

  async walk(path: string): Promise<void> {
    this.trail = [];
    this.readUrls.clear();
    await this.open(path);
    const home = this.page.url();
    const seen = new Set<string>();
    const trails: (readonly Control[])[] = [[]];
    for (const trail of trails) {
      if (!(await this.follow(trail))) continue;
      const { controls, isPage, isForm } = await this.page.evaluate<Layer>(LIST);
      const hasLeft = new URL(this.page.url()).pathname !== new URL(home).pathname;
      if (isForm) await this.act(SUBMIT);
      else if (!hasLeft && trail.length < MAX_PRESSES_IN_A_ROW)
        for (const control of controls) {
          const key = isPage ? control.key : `${trail.at(-1)?.key} ${control.key}`;
          const known = control.heading === '' ? seen : this.seenBesideHeadings;
          if (!known.has(control.heading + key)) trails.push([...trail, control]);
          known.add(control.heading + key);
        }
      for (let depth = 0; depth < MAX_PRESSES_IN_A_ROW && (await this.page.evaluate(CLOSE_LAYER)); depth++);
      if (this.page.url() !== home) await this.open(path);
    }
  }

  /** Opens a page without loading the panel again, which would take most of the walk's time. */
  private async open(path: string): Promise<void> {
    await this.act(`history.pushState({}, '', ${JSON.stringify(`/panel${path}`)})`);
    await this.page.locator('main h1').first().waitFor({ state: 'attached' });
    await this.settle();
  }

  /** Presses the buttons of a trail, from the last one that is on the screen. Returns false if one has disappeared. */
  private async follow(trail: readonly Control[]): Promise<boolean> {
    if (trail.length === 0) return true;
    const { controls } = await this.page.evaluate<Layer>(LIST);
    const start = trail.findLastIndex(({ key }) => controls.some((one) => one.key === key));
    if (start < 0) return false;
    for (const [index, { key }] of trail.entries()) {
      if (index < start) continue;
      this.trail = trail.slice(0, index + 1);
      await this.act(`${CONTROLS}.controls.get(${JSON.stringify(key)})?.element.click()`);
    }
    this.pressCount++;
    return true;
  }

  private async act(script: string): Promise<void> {
    await this.page.evaluate(script);
    await this.settle();
  }

  private async settle(): Promise<void> {
    const startMs = performance.now();
    const isBusy = (): boolean => this.running.values().some((since) => performance.now() - since < SLOW_REQUEST_MS);
    for (let before = -1; before !== this.lastActivityMs || isBusy();) {
      if (performance.now() - startMs > 2 * SLOW_REQUEST_MS) return;
      before = this.lastActivityMs;
      await sleep(QUIET_MS);
      // The page answers only after it has rendered, and sent the requests that follow from that.
      if (!isBusy()) await this.page.evaluate('new Promise((done) => setTimeout(done))');
    }
  }
}
