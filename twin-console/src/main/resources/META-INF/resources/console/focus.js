// The keyboard never has to begin again at the top: where the server takes away what had the focus, it goes on nearby.
(() => {
  const PLACES = ['.notice', 'h1, h2, h3', 'a[href], button, summary, input, select, textarea'];
  /** A button is switched off while it acts, and the server may name a better place with its answer. */
  const SETTLE_MILLIS = 150;

  /** What has the focus, and all that it stands in: once it is gone it has no parents to ask for. */
  let way = [];
  let screen = document.querySelector('.screen');
  /** Whether the focus has to stay in sight: not for whoever points, or scrolls away from it. */
  let followed = false;
  let timer;

  const usable = (element) => element.isConnected && !element.disabled && element.checkVisibility();
  const astray = () => way.length > 0 && (document.activeElement === document.body || !usable(document.activeElement));
  const busy = () => Object.values(window.Vaadin.Flow.clients).some((client) => client.isActive?.());

  function put(element) {
    if (element.tabIndex < 0) element.tabIndex = -1;
    element.focus({ preventScroll: true });
  }

  /** The same control, though it may have been drawn anew. */
  function again() {
    const same = way[0].id ? document.getElementById(way[0].id) : way[0];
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

  /** What was added above it may have pushed the focus out of the window. */
  function settle() {
    if (busy()) {
      timer = setTimeout(settle, SETTLE_MILLIS);
      return;
    }
    if (astray()) nearby();
    const focused = document.activeElement;
    if (followed && focused.offsetHeight < innerHeight / 2) focused.scrollIntoView({ block: 'nearest' });
  }

  /** A new screen is read from its heading on, as a new page would be. */
  function arrive() {
    const now = document.querySelector('.screen');
    const heading = now?.querySelector('h1');
    if (!heading || now === screen) return;
    if (screen && !now.contains(document.activeElement)) put(heading);
    screen = now;
  }

  document.addEventListener('focusin', (event) => (way = event.composedPath().filter((part) => part.localName)));
  document.addEventListener('keydown', ({ key }) => (followed = key === 'Enter' || key === 'Tab'), { capture: true });
  document.addEventListener('wheel', () => (followed = false), { passive: true });
  document.addEventListener('pointerdown', () => {
    followed = false;
    way = []; // whoever points at nothing wants the focus nowhere
  });

  new MutationObserver(() => {
    arrive();
    if (astray() && !way[0].isConnected) again();
    clearTimeout(timer);
    timer = setTimeout(settle, SETTLE_MILLIS);
  }).observe(document.body, { childList: true, subtree: true, attributeFilter: ['disabled', 'hidden'] });
})();
