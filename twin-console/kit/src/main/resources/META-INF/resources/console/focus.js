// Moves the focus to a nearby element when the server removes the focused one.
(() => {
  const PLACES = ['.notice', 'h1, h2, h3', 'a[href], button, summary, input, select, textarea'];
  /** A button is disabled during its request, and the response may set the focus itself. */
  const SETTLE_MILLIS = 150;

  /** The focused element and its ancestors, which cannot be looked up after its removal. */
  let way = [];
  let screen = document.querySelector('.screen');
  /** Whether to keep the focus in view; false after pointer use or scrolling. */
  let followed = false;
  let timer;

  const usable = (element) => element.isConnected && !element.disabled && element.checkVisibility();
  const astray = () => way.length > 0 && (document.activeElement === document.body || !usable(document.activeElement));
  const busy = () => Object.values(window.Vaadin.Flow.clients).some((client) => client.isActive?.());

  function put(element) {
    if (element.tabIndex < 0) element.tabIndex = -1;
    element.focus({ preventScroll: true });
  }

  /** Finds a re-rendered control by its id, or a link by its target within the closest remaining ancestor. */
  function findReplacement(control) {
    if (control.id) return document.getElementById(control.id);
    if (control.isConnected || !control.matches('a[href]')) return control;
    const links = way.find((part) => part.isConnected).querySelectorAll('a[href]');
    return [...links].find((link) => link.href === control.href && usable(link));
  }

  /** The same control, even if it was re-rendered. */
  function again() {
    const same = findReplacement(way[0]);
    if (same && usable(same)) put(same);
  }

  function nearby() {
    again();
    for (const part of way.filter(usable)) {
      if (!astray()) return;
      const place = PLACES.flatMap((places) => [...part.querySelectorAll(places)]).find(usable);
      if (place) put(place);
    }
  }

  /** Content added above may have pushed the focus out of the viewport. */
  function settle() {
    if (busy()) {
      timer = setTimeout(settle, SETTLE_MILLIS);
      return;
    }
    if (astray()) nearby();
    const focused = document.activeElement;
    if (followed && focused.offsetHeight < innerHeight / 2) focused.scrollIntoView({ block: 'nearest' });
  }

  /** A new screen starts at its heading, like a new page. */
  function arrive() {
    const now = document.querySelector('.screen');
    const heading = now?.querySelector('h1');
    if (!heading || now === screen) return;
    if (screen && !now.contains(document.activeElement)) {
      put(heading);
      // the layout scrolls, not the window, so the router does not reset it
      for (let part = now; part; part = part.assignedSlot ?? part.parentElement) part.scrollTop = 0;
      window.scrollTo(0, 0);
    }
    screen = now;
  }

  document.addEventListener('focusin', (event) => (way = event.composedPath().filter((part) => part.localName)));
  document.addEventListener('keydown', ({ key }) => (followed = key === 'Enter' || key === 'Tab'), { capture: true });
  document.addEventListener('wheel', () => (followed = false), { passive: true });
  document.addEventListener('pointerdown', () => {
    followed = false;
    way = []; // a click on the background clears the focus
  });

  new MutationObserver(() => {
    arrive();
    if (astray() && !way[0].isConnected) again();
    clearTimeout(timer);
    timer = setTimeout(settle, SETTLE_MILLIS);
  }).observe(document.body, { childList: true, subtree: true, attributeFilter: ['disabled', 'hidden'] });
})();
