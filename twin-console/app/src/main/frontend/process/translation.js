import chinese from 'bpmn-js-i18n/translations/zn.js';

/** The libraries look up messages by their English text, with inconsistent capitalisation. */
const keyOf = (english) => english.toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '');

/** The `translate` function for bpmn-js. It also accepts our own message keys. */
export function translator({ language, words }) {
  const known = new Map(language === 'en' ? [] : Object.entries(chinese).map(([english, text]) => [keyOf(english), text]));
  const ours = new Map(Object.entries(words));
  return (asked, values = {}) => {
    if (typeof asked !== 'string') return asked;
    const text = ours.get(asked) ?? ours.get(`library.${keyOf(asked)}`) ?? known.get(keyOf(asked)) ?? asked;
    return text.replace(/{(\w+)}/g, (whole, name) => values[name] ?? whole);
  };
}

/**
 * Translates texts that a library renders without calling `translate`.
 *
 * @param titled selects elements whose title is translated; `worded` selects those whose content is
 * @returns an observer that the caller must disconnect
 */
export function translateWithin(container, t, titled, worded) {
  const done = new WeakSet();
  const each = (selector, act) => container.querySelectorAll(selector).forEach((one) => done.has(one) || (done.add(one), act(one)));
  const changes = new MutationObserver(() => {
    each(titled, (element) => {
      element.title = t(element.title.replace(/^(Focus process instance) .*/, '$1'));
      if (element.ariaLabel) element.ariaLabel = element.title;
    });
    if (worded) each(worded, (element) => (element.textContent = t(element.textContent.trim())));
  });
  changes.observe(container, { childList: true, subtree: true });
  return changes;
}
