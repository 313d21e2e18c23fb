/** Debounces a held arrow key. */
const SETTLE_MILLIS = 300;
/** Time to wait for the server before the thumb returns to the time shown. */
const ANSWER_MILLIS = 10_000;

/** The client side of `CityTimeBar`: a slider whose right end is the present. */
class CitySlider extends HTMLElement {
  #told = {};

  /** @param news the changed properties: label, live, language, zone; from, until, step and at in seconds */
  tell(news) {
    const told = Object.assign(this.#told, news);
    if (!this.input) this.#begin();
    if ('at' in news && !this.settling) this.asked = 0;
    if (this.held || Date.now() - this.asked < ANSWER_MILLIS) return;
    Object.assign(this.input, { min: told.from, max: told.until, step: told.step });
    this.input.value = told.at || told.until;
    const first = this.#words(told.from, false);
    if (this.first.textContent !== first) this.first.textContent = first;
    this.#show(told.at); // may be between two steps
  }

  #begin() {
    this.first = this.appendChild(document.createElement('span'));
    this.input = this.appendChild(Object.assign(document.createElement('input'), { type: 'range', id: 'city-slider' }));
    this.input.ariaLabel = this.#told.label;
    this.thumb = this.appendChild(document.createElement('span'));
    this.thumb.className = 'city-thumb';
    this.input.addEventListener('pointerdown', () => (this.held = true));
    for (const end of ['pointerup', 'pointercancel']) this.input.addEventListener(end, () => (this.held = false));
    this.input.addEventListener('input', () => {
      this.#show();
      this.asked = Date.now();
      clearTimeout(this.settling);
      this.settling = setTimeout(() => {
        this.settling = undefined;
        this.dispatchEvent(new CustomEvent('city-moment', { detail: this.#isLive() ? 0 : this.input.valueAsNumber }));
      }, SETTLE_MILLIS);
    });
  }

  #isLive() {
    return this.#told.endsLive && this.input.valueAsNumber >= Number(this.input.max);
  }

  #show(exact) {
    const words = this.#isLive() ? this.#told.live : this.#words(exact || this.input.valueAsNumber, true);
    if (this.thumb.textContent !== words) this.input.ariaValueText = this.thumb.textContent = words;
  }

  #words(seconds, exact) {
    const { language, zone, from, until } = this.#told;
    const day = until - from > 12 * 3600 ? { month: 'short', day: 'numeric' } : {};
    const time = { hour: '2-digit', minute: '2-digit', second: exact ? '2-digit' : undefined, hourCycle: 'h23' };
    return new Date(seconds * 1000).toLocaleString(language, { ...day, ...time, timeZone: zone });
  }
}

customElements.define('city-slider', CitySlider);
