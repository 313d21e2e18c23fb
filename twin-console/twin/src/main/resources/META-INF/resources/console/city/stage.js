import { onLook } from './colours.js';
import { Feed } from './feed.js';
import { CityMap } from './map.js';

/** The server sends an update every two seconds, even if nothing changed. */
const SILENCE_MILLIS = 20_000;
const STAY_MILLIS = 60_000;
const OSM_COPYRIGHT = 'https://www.openstreetmap.org/copyright';

/** The client side of `CityMapComponent`: the map area of the city dashboard. */
class CityStage extends HTMLElement {
  #told = {};

  /** @param news the changed properties: words, tiles, layer, types, at, flat, wall, hidden, pins, key, geometry, forecast, survey */
  tell(news) {
    Object.assign(this.#told, news);
    if (!this.isConnected) return;
    if (!this.life) this.#begin();
    this.heard = Date.now();
    this.dataset.layer = this.#told.layer;
    if (Object.keys(news).length > 0 || this.failing) this.#follow();
  }

  disconnectedCallback() {
    this.life?.abort();
    this.city?.map.remove();
    this.life = this.city = this.opened = this.drawn = undefined;
    this.replaceChildren();
  }

  #begin() {
    this.life = new AbortController();
    const { signal } = this.life;
    this.feed = Object.assign(new Feed(signal), { language: this.#told.words.language });
    this.canvas = this.#add('div', 'city-canvas');
    this.note = this.#add('p', 'city-map-note', this.#told.words.loading);
    this.note.role = 'status';
    this.tip = this.#add('p', 'city-tip');
    this.lost = this.#add('p', 'city-lost');
    this.lost.role = 'alert';
    this.stayed = Date.now();
    const timer = setInterval(() => {
      this.#watch();
      this.#stay();
    }, 1000);
    const frame = this.closest('vaadin-app-layout');
    const narrow = frame?.drawerOpened && innerWidth < 1600;
    if (narrow) frame.drawerOpened = false;
    signal.addEventListener('abort', () => {
      clearInterval(timer);
      if (narrow && !frame.overlay) frame.drawerOpened = true;
    });
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && this.#told.wall && this.#say('city-leave'), { signal });
    onLook(() => this.city?.paint(), signal);
  }

  /** A stale view must not look live. */
  #watch() {
    const since = Math.min(this.heard, this.failing ?? Infinity);
    const { language, zone, lost } = this.#told.words;
    const time = () => new Date(since).toLocaleTimeString(language, { hourCycle: 'h23', timeZone: zone });
    const text = Date.now() - since > SILENCE_MILLIS ? lost.replace('{time}', time) : '';
    if (this.lost.textContent !== text) this.lost.textContent = text;
  }

  /** A video wall has no user input, so it keeps its own session alive. */
  #stay() {
    if (!this.#told.wall || Date.now() - this.stayed < STAY_MILLIS) return;
    this.stayed = Date.now();
    this.#say('city-stay');
  }

  /** Runs one load at a time, then applies the latest pending update. Alerts do not wait for it. */
  async #follow() {
    if (this.#told.hidden || this.dataset.state === 'unable') {
      this.failing = undefined;
      return;
    }
    this.opened ??= this.#open();
    try {
      if (this.drawn) this.#mark();
    } catch {
      this.failing ??= Date.now(); // for example, while the WebGL context is lost
    }
    if (this.drawn && this.drawn !== this.#wanted()) this.dataset.state = 'behind';
    this.behind = true;
    if (this.reading) return;
    this.reading = true;
    try {
      while (this.behind && this.life) {
        this.behind = false;
        const what = this.#wanted();
        const { types } = this.#told;
        const [sheet] = await Promise.all([this.feed.read(this.#told.layer, this.#told.at), this.opened]);
        if (sheet && this.city) await this.#draw({ ...sheet, types }, what);
        this.failing = sheet ? undefined : (this.failing ?? Date.now());
      }
    } catch {
      this.failing ??= Date.now(); // retried at the next update, and reported if it persists
    } finally {
      this.reading = false;
    }
  }

  async #open() {
    const { words, flat, tiles } = this.#told;
    try {
      const library = await window.chanceryLibraries.maps();
      if (!this.life) return;
      const city = new CityMap(library, this, this.canvas, {
        label: words.map,
        flat,
        tiles,
        chosen: (kind, id) => this.#say('city-choose', { kind, id }),
        pointed: (feature, point) => this.#point(feature, point),
        rested: () => this.#follow(),
      });
      this.city = city;
      await city.ready;
      city.map.on('render', () => this.#painted());
      this.#buttons(words, city);
      this.#footer(words, city);
    } catch {
      this.city = undefined;
      this.dataset.state = 'unable';
      this.note.replaceChildren(`${words.unable} `);
      const table = this.note.appendChild(Object.assign(document.createElement('button'), { className: 'link', textContent: words.table }));
      table.addEventListener('click', () => this.#say('city-choose', { kind: 'table', id: '' }));
    }
  }

  /** Layer and time. */
  #wanted() {
    return `${this.#told.layer} ${this.#told.at}`;
  }

  async #draw(sheet, what) {
    const { city } = this;
    city.draw(sheet);
    this.credit.hidden = !sheet.base.openStreetMap;
    this.#mark();
    const bounds = city.buildingBounds();
    const buildings = bounds && (await this.feed.buildings(sheet.base, bounds, this.#told.at));
    if (buildings) city.drawBuildings(buildings);
    this.drawn = what;
    if (this.dataset.state !== 'drawn') city.map.triggerRepaint();
  }

  #painted() {
    const { map } = this.city;
    if (this.dataset.state === 'drawn' || this.drawn !== this.#wanted()) return;
    if (!['base', 'labels', 'buildings', 'layer'].every((source) => map.isSourceLoaded(source))) return;
    this.note.textContent = '';
    this.dataset.state = 'drawn';
    performance.mark('city-drawn');
  }

  #mark() {
    const { flat, pins, key, geometry, forecast } = this.#told;
    this.city.tilt(flat);
    this.city.pin(pins);
    this.city.mark(key, geometry.type ? geometry : undefined);
    this.city.forecast(forecast);
  }

  #point(feature, point) {
    this.canvas.dataset.pointing = Boolean(feature);
    const { types } = this.#told;
    const grade = feature?.source === 'layer' ? (types[feature.properties.type] ?? types[''])?.grades[this.city.grade(feature)] : '';
    this.tip.textContent = feature ? [feature.properties.name, grade].filter(Boolean).join(' · ') : '';
    if (point) this.tip.style.translate = `${point.x + 14}px ${point.y + 14}px`;
  }

  #buttons(words, city) {
    const bar = this.#add('div', 'city-zoom');
    const add = (sign, label, act) => {
      const button = bar.appendChild(document.createElement('button'));
      Object.assign(button, { type: 'button', textContent: sign, title: label, ariaLabel: label });
      button.addEventListener('click', (originalEvent) => act({ originalEvent }));
    };
    add('+', words.larger, (cause) => city.map.zoomIn({}, cause));
    add('−', words.smaller, (cause) => city.map.zoomOut({}, cause));
    add('⌂', words.whole, () => city.whole());
  }

  /** Adds the scale bar, and the credit that OpenStreetMap's licence requires. */
  #footer(words, city) {
    const footer = this.#add('div', 'city-map-footer');
    const add = (tag, properties) => footer.appendChild(Object.assign(document.createElement(tag), properties));
    const bar = add('span', { className: 'city-scale', ariaHidden: 'true' });
    this.credit = add('a', { href: OSM_COPYRIGHT, target: '_blank', rel: 'noreferrer', textContent: words.osm, hidden: true });
    add('span', { textContent: this.#told.tiles?.credit ?? '' });
    city.map.on('move', () => {
      const { metres, pixels } = city.scaleBar();
      const [amount, unit] = metres < 1000 ? [metres, 'meter'] : [metres / 1000, 'kilometer'];
      bar.textContent = amount.toLocaleString(words.language, { style: 'unit', unit });
      bar.style.width = `${pixels}px`;
    });
  }

  #add(tag, className, textContent = '') {
    return this.appendChild(Object.assign(document.createElement(tag), { className, textContent }));
  }

  #say(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}

customElements.define('city-stage', CityStage);
