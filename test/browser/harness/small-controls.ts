/**
 * Lists the controls that are too small for a finger (WCAG 2.5.5), with their sizes. Links, and buttons in running text,
 * have the height of their line.
 */
export const SMALL_CONTROLS = `[...document.querySelectorAll(
    'button, select, summary, input, a.pf-v6-c-button, a.pf-v6-c-nav__link, [role=tab], [role=menuitem]')]
  .filter((one) => !one.matches('p .pf-m-inline'))
  .map((one) => one.closest('.pf-v6-c-switch') ?? one)
  .filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && one.offsetWidth > 1)
  .flatMap((one) => {
    const margin = getComputedStyle(one, '::before');
    const [width, height] = one.matches('input') && margin.content !== 'none'
      ? [parseFloat(margin.width), parseFloat(margin.height)]
      : [one.offsetWidth, one.offsetHeight];
    const name = one.ariaLabel ?? (one.textContent || one.id);
    return Math.min(width, height) >= 44 ? [] : one.localName + ' ' + name.slice(0, 40) + ': ' + width + ' x ' + height;
  })`;
