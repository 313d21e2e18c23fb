// Resolves CSS tokens in the current theme for canvases, which cannot use style sheets.

/** @returns the colour of each token, by its name without the dashes */
export function colours(element, names) {
  const probe = element.appendChild(document.createElement('span'));
  const found = names.map((name) => {
    probe.style.color = `var(--${name})`;
    return [name, getComputedStyle(probe).color];
  });
  probe.remove();
  return Object.fromEntries(found);
}

/** The font scale, which is greater in large-text mode and on a video wall. */
export const scale = () => parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;

/** Calls back when the theme or font size changes, until the signal aborts. */
export function onLook(changed, signal) {
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', changed, { signal });
  const chosen = new MutationObserver(changed);
  chosen.observe(document.documentElement, { attributeFilter: ['style', 'theme', 'data-type'] });
  signal.addEventListener('abort', () => chosen.disconnect());
}
