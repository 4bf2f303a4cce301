import { texts } from '../../../../apps/panel/src/texts/index.js';

/** An input of a form, as its user sees it. */
export interface Control {
  /** The label, after the legends of the groups around it. A repeated label gets a number. */
  readonly label: string;
  readonly type: string;
  /** For a checkbox or a radio button, `true` or `false`. For a drop-down list, the text of the option. */
  readonly value: string;
  /** An empty text, or the option that stands for no choice. */
  readonly isEmpty: boolean;
  readonly placeholder: string;
  readonly min: string;
  /** The name that the radio buttons of one choice share. */
  readonly group: string;
  readonly options: readonly string[];
}

/** A request that would change something. */
export interface HeldRequest {
  readonly method: 'post' | 'put' | 'patch';
  /** Below /api/v1, without the query. */
  readonly path: string;
  readonly body: Record<string, unknown>;
}

/**
 * Runs in each page. It operates the inputs of all tabs of a form without the delays of a mouse, because the walk has a
 * thousand of them. While it holds requests, it refuses each change in the manager's place, so the form stays open.
 */
export const PAGE_SCRIPT = `window.walk = (() => {
  const pause = (ms = 0) => new Promise((done) => setTimeout(done, ms));
  const state = { isHolding: false, held: null, posted: null, reading: 0, root: null };
  const send = window.fetch;
  window.fetch = async (request, options) => {
    const url = new URL(request.url ?? request, location.href);
    if (state.isHolding && ['PATCH', 'PUT'].includes(request.method) && url.searchParams.get('dryRun') !== 'true') {
      const path = url.pathname.replace('/api/v1', '');
      state.held = { method: request.method.toLowerCase(), path, body: await request.json() };
      return Response.json({ status: 409, code: 'conflict', title: 'Held', detail: 'Held.' }, { status: 409 });
    }
    if (request.method === 'POST' && url.searchParams.get('dryRun') !== 'true' && !/trial/.test(url.pathname))
      state.posted = await request.clone().text();
    state.reading += 1;
    return send(request, options).finally(() => (state.reading -= 1));
  };

  const textOf = (element) => element?.textContent.replace(/\\s*\\*$/, '').trim() ?? '';
  const nameOf = (input) =>
    input.ariaLabel || textOf(document.getElementById(input.getAttribute('aria-labelledby'))) || textOf(input.labels[0]);
  function listInputs() {
    const inputs = new Map();
    for (const input of state.root.querySelectorAll('input, select, textarea')) {
      if (input.disabled || input.readOnly || input.type === 'file') continue;
      const groups = [];
      for (let at = input.closest('fieldset.framed'); at; at = at.parentElement.closest('fieldset.framed'))
        groups.unshift(textOf(at.querySelector('legend')));
      const name = [...groups, nameOf(input)].join(' / ');
      let label = name;
      for (let number = 2; inputs.has(label); number += 1) label = name + ' #' + number;
      inputs.set(label, input);
    }
    return inputs;
  }
  const isTick = (input) => ['checkbox', 'radio'].includes(input.type);
  const findSubmit = () => state.root.querySelector('button[type=submit]') ??
    [...state.root.querySelectorAll('button')].find((button) => ['Save', 'Create'].includes(textOf(button)));
  async function unfold() {
    const folded = '.pf-v6-c-expandable-section__toggle button[aria-expanded=false]:not([data-unfolded])';
    for (let toggle; (toggle = state.root.querySelector(folded)); await pause()) {
      toggle.dataset.unfolded = '';
      toggle.click();
    }
  }
  async function takeHeld() {
    for (let tries = 0; state.held === null && tries < 500; tries += 1) await pause(5);
    const { held } = state;
    state.held = null;
    return held;
  }

  return {
    takeHeld,
    readPosted: () => JSON.parse(state.posted),
    /** Shows another page without loading the panel again. A page in between closes all that is open. */
    async visit(url, isHolding) {
      history.pushState(history.state, '', '/panel/no-such-page');
      const isLeft = () => textOf(document.querySelector('main h1')) === ${JSON.stringify(texts.broken.noPage)};
      for (let tries = 0; !isLeft() && tries < 500; tries += 1) await pause(10);
      Object.assign(state, { isHolding, held: null });
      history.pushState(history.state, '', url);
    },
    /** Takes the form with the mark, and waits until it has loaded its lists. */
    async enter() {
      state.root = document.querySelector('[data-walked]');
      for (let quiet = 0, tries = 0; quiet < 4 && tries < 400; tries += 1, await pause(25)) {
        await unfold();
        quiet = state.reading === 0 ? quiet + 1 : 0;
      }
    },
    read: () => [...listInputs()].map(([label, input]) => ({
      label,
      type: input.type,
      value: isTick(input) ? String(input.checked) : input.options ? textOf(input.selectedOptions[0]) : input.value,
      isEmpty: input.value === '',
      placeholder: input.placeholder ?? '',
      min: input.min ?? '',
      group: input.type === 'radio' ? input.name : '',
      options: [...(input.options ?? [])].filter((option) => !option.disabled).map(textOf),
    })),
    async write(label, value) {
      const input = listInputs().get(label);
      if (input === undefined) return false;
      if (isTick(input)) {
        if (String(input.checked) !== value) input.click();
      } else {
        const option = [...(input.options ?? [])].find((one) => textOf(one) === value || one.value === value);
        Object.getOwnPropertyDescriptor(Object.getPrototypeOf(input), 'value').set.call(input, option?.value ?? value);
        input.dispatchEvent(new Event(input.options ? 'change' : 'input', { bubbles: true }));
      }
      await pause();
      await unfold();
      return true;
    },
    /** Presses the button that saves. Returns null if the form does not let its user do that. */
    async submit() {
      const button = findSubmit();
      if (button.disabled || button.ariaDisabled === 'true') return null;
      button.click();
      const held = await takeHeld();
      do await pause(5);
      while (findSubmit().classList.contains('pf-m-in-progress'));
      return held;
    },
  };
})()`;
