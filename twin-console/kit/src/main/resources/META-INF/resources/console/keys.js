// The shortcuts listed by KeyboardShortcutsDialog. They act in the browser, on elements marked with data-key.
(() => {
  const KEYS = {
    'Alt+K': 'search',
    'Ctrl+Alt+N': 'next',
    'Ctrl+Alt+C': 'claim',
    'Ctrl+Alt+L': 'list',
    'Ctrl+Alt+F': 'form',
    'Ctrl+Alt+P': 'papers',
    'Ctrl+Shift+F': 'filters',
  };
  const PRESSED = ['next', 'claim', 'papers'];
  /** The fallback page for the search and next-task shortcuts. */
  const ELSEWHERE = { search: ['inbox', 'cases'], next: ['inbox'] };
  const FIELDS = 'input, select, textarea';
  const TYPED = ['search', 'form'];
  /** A form may have read-only fields. */
  const EDITABLE = `:is(${FIELDS}):not([readonly], .fjs-readonly *)`;
  const CONTROLS = `a[href], button, summary, ${FIELDS}, [tabindex='0']`;
  const PATIENCE_MILLIS = 10_000;

  const help = () => document.getElementById('key-help');
  const usable = (element) => !element.disabled && element.checkVisibility({ visibilityProperty: true });
  const first = (within, selector) => [...within.querySelectorAll(selector)].find(usable);

  function marked(name) {
    const all = [...document.querySelectorAll(`[data-key='${name}']`)];
    if (!all.some(usable) && !PRESSED.includes(name)) all[0]?.closest('details')?.setAttribute('open', '');
    // An open task may hide the list.
    return all.find(usable) ?? (name === 'list' ? marked('back') : undefined);
  }

  function act(name, element) {
    if (PRESSED.includes(name)) {
      element.focus();
      element.click();
      return;
    }
    if (element.matches('details')) element.open = true;
    const wanted = TYPED.includes(name) ? [EDITABLE] : ['nav select, a[aria-current], [aria-current] a', 'a[href]'];
    const within = [...wanted, CONTROLS].map((selector) => first(element, selector)).find(Boolean);
    const target = element.matches(CONTROLS) ? element : (within ?? element);
    if (!target.matches(CONTROLS)) target.tabIndex = -1;
    target.focus();
    if (name === 'search') target.select?.();
  }

  /** Opens the control's page and only focuses it, so that users see it before activating it. */
  function seek(name) {
    const link = (ELSEWHERE[name] ?? []).map((path) => document.querySelector(`.navigation a[href='${path}']`)).find(Boolean);
    if (!link || (link.hasAttribute('aria-current') && link.href === location.href)) return false;
    const watch = new MutationObserver(() => {
      const element = marked(name);
      if (!element) return;
      watch.disconnect();
      if (PRESSED.includes(name)) element.focus();
      else act(name, element);
    });
    watch.observe(document.body, { childList: true, subtree: true });
    setTimeout(() => watch.disconnect(), PATIENCE_MILLIS);
    link.click();
    return true;
  }

  function sayNothingHere() {
    const said = document.getElementById('key-help-said');
    said.textContent = said.dataset.nothing;
    setTimeout(() => (said.textContent = ''), PATIENCE_MILLIS);
  }

  /** Matches by letter, or else by physical key, because Mac Option and Shift+digit produce other characters. */
  function chord(event) {
    const key = /^[a-z]$/i.test(event.key) ? event.key.toUpperCase() : event.code.replace(/^(Key|Digit)/, '');
    return [event.ctrlKey && 'Ctrl', event.altKey && 'Alt', event.shiftKey && 'Shift', key].filter(Boolean).join('+');
  }

  function asksForHelp(event) {
    const [target] = event.composedPath();
    const types = target.isContentEditable || target.matches?.(`:is(${FIELDS}):not(select, [type='checkbox'], [type='radio'])`);
    const plain = !event.ctrlKey && !event.altKey;
    return ['?', '？'].includes(event.key) && plain && !types && document.getElementById('key-help-single').checked;
  }

  document.addEventListener('keydown', (event) => {
    // Windows reports AltGr, which types letters, as Ctrl+Alt. Password autofill sends events without a key.
    if (!help() || !event.code || event.isComposing || event.metaKey || event.repeat) return;
    if (event.getModifierState('AltGraph') && navigator.userAgent.includes('Windows')) return;
    if (document.querySelector('dialog:modal')) return;
    const name = KEYS[chord(event)];
    const page = document.querySelector(`.navigation a[aria-keyshortcuts='${CSS.escape(chord(event))}']`);
    if (name) {
      const element = marked(name);
      if (element) act(name, element);
      else if (!seek(name)) sayNothingHere();
    } else if (page) page.click();
    else if (asksForHelp(event)) help().showModal();
    else return;
    event.preventDefault();
  });

  // A dialog restores the focus itself, however it is closed.
  document.addEventListener('click', ({ target }) => {
    if (target.closest('.keys-button')) help().showModal();
    if (target.closest('#key-help-close')) help().close();
  });
})();
