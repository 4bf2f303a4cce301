// Runs on every page before it is drawn. The pages also work without it.

/** The panel stores its theme under this key. */
const THEME_KEY = 'directorate.theme';

document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.ctrlKey || event.metaKey || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  document.querySelector<HTMLInputElement>('input[name=q]')?.select();
});

// In a narrow window, the open contents would cover the section that the reader has chosen.
document.addEventListener('click', ({ target }) => {
  if (target instanceof HTMLAnchorElement) target.closest<HTMLElement>(':popover-open')?.hidePopover();
});

document.documentElement.dataset['theme'] = localStorage.getItem(THEME_KEY) ?? 'auto';
