import { scale } from './colours.js';
import { BUILDINGS_ZOOM, DETAILS, layers, POINTED, USUAL } from './style.js';

const NOTHING = { type: 'FeatureCollection', features: [] };
const TILTED = { pitch: 48, bearing: -18 };
const FLAT = { pitch: 0, bearing: 0 };
/** The zoom at which a single device is shown. */
const NEAREST = 16.3;
/** The map starts with the whole world, which the office's service should not have to draw. */
const TILES_ZOOM = 8;
const REST_MILLIS = 200;
const SCALE_BAR_PIXELS = 130;
const positions = (geometry) => geometry?.geometries?.flatMap(positions) ?? pairs(geometry?.coordinates ?? []);
const pairs = (nested) => (typeof nested[0] === 'number' ? [nested] : nested.flatMap(pairs));

function hasGraphicsCard() {
  const context = document.createElement('canvas').getContext('webgl2', { failIfMajorPerformanceCaveat: true });
  const name = context?.getParameter(context.getExtension('WEBGL_debug_renderer_info')?.UNMASKED_RENDERER_WEBGL ?? context.RENDERER);
  context?.getExtension('WEBGL_lose_context')?.loseContext();
  return Boolean(name) && !/SwiftShader|llvmpipe/.test(name);
}

/** @param tiles the settings of the office's map service, or nothing. `MapTileController` relays its images. */
function tileSource(tiles) {
  const address = `${new URL('city-feed/tiles', document.baseURI)}/{z}/{x}/{y}`;
  return tiles && { tiles: { type: 'raster', tiles: [address], tileSize: 256, minzoom: Math.min(TILES_ZOOM, tiles.maxZoom), maxzoom: tiles.maxZoom } };
}

/** Renders the map and reports what the user points at. The canvas extends beneath the surrounding cards. */
export class CityMap {
  #pins = new Map();
  #shown = { grades: [] };
  #sheet;
  #rough = false;
  #buildings = NOTHING;

  /** @throws if the browser has no WebGL */
  constructor(library, stage, canvas, { label, flat, tiles, chosen, pointed, rested }) {
    Object.assign(this, { library, stage, canvas, flat, tiles });
    const source = { type: 'geojson', data: NOTHING, maxzoom: 16, tolerance: 0.2, buffer: 48 };
    const software = !hasGraphicsCard();
    this.map = new library.Map({
      container: canvas,
      style: {
        version: 8,
        light: { anchor: 'map', position: [1.3, 210, 35], intensity: 0.18 },
        transition: { duration: 0 },
        sources: { base: source, labels: source, buildings: source, layer: source, moving: source, chosen: source, forecast: source, ...tileSource(tiles) },
        layers: layers(stage, flat, tiles),
      },
      ...(flat ? FLAT : TILTED),
      ...(software ? { maxCanvasSize: [1920, 1920] } : {}), // or a video wall needs seconds per frame
      fadeDuration: 0, // fading labels would render extra frames
      maxZoom: 20,
      attributionControl: false,
      renderWorldCopies: false,
      transformRequest: (url) => ({ url, headers: { 'X-Requested-With': 'XMLHttpRequest' } }), // sign-in must not lead to a tile
      locale: { 'Map.Title': label },
    });
    this.ready = this.map.once('style.load');
    this.map.on('webglcontextlost', () => (this.ready = this.map.once('style.load')));
    this.map.on('style.load', () => this.#sheet && this.#redraw());
    this.map.on('click', ({ point, originalEvent }) => {
      const pin = originalEvent.target.closest('.city-pin');
      const id = pin?.dataset.id ?? this.#at(point)?.properties.id;
      this.byPointer = !pin;
      if (id) chosen(pin?.dataset.kind ?? 'entity', id);
    });
    this.map.on('mousemove', ({ point }) => this.map.isMoving() || pointed(this.#at(point), point));
    this.map.on('mouseout', () => pointed());
    this.map.on('movestart', ({ originalEvent }) => {
      this.moved ||= Boolean(originalEvent);
      pointed();
    });
    this.map.on('resize', () => {
      this.paint();
      if (!this.moved) this.#frame(false);
    });
    this.#watchMoves(software, rested);
  }

  /** Drags and key presses come in bursts, and a full-quality frame between them would delay the next. */
  #watchMoves(software, rested) {
    let steps = 0; // a jump fires only one move event
    let rest;
    this.map.on('move', () => {
      clearTimeout(rest);
      if (++steps === 2) this.#sketch(software);
    });
    this.map.on('moveend', () => {
      steps = 0;
      clearTimeout(rest);
      rest = setTimeout(() => {
        this.#sketch(false);
        rested();
      }, REST_MILLIS);
    });
    this.map.on('remove', () => clearTimeout(rest));
  }

  /** Software rendering is slow, so a moving map uses a quarter of the pixels and fewer vertices. */
  #sketch(rough) {
    const { map } = this;
    if (rough === this.#rough) return;
    this.#rough = rough;
    for (const [id, opacity] of Object.entries(DETAILS)) map.setPaintProperty(id, opacity, rough ? 0 : 1);
    // setPixelRatio does the same, but also ends the drag
    map._overridePixelRatio = rough ? map.getCanvas().width / this.canvas.clientWidth / 2 : undefined;
    map._resizeInternal();
  }

  #at({ x, y }) {
    const rank = ({ layer, properties }) => POINTED.indexOf(properties.type === 'District' ? 'districts' : layer.id);
    const within = (near, ids) =>
      this.map.queryRenderedFeatures([[x - near, y - near], [x + near, y + near]], { layers: ids }).sort((one, other) => rank(one) - rank(other))[0];
    const found = within(5 * scale(), POINTED);
    if (found?.properties.type !== 'Road') return found;
    // both directions are within reach, so the nearer one wins
    return [0.1, 1.5, 3].map((near) => within(near * scale(), ['lines', 'roads'])).find(Boolean) ?? found;
  }

  /** Applies the current theme's colours and sizes. */
  async paint() {
    await this.ready;
    for (const { id, paint, layout } of layers(this.stage, this.flat, this.tiles)) {
      if (layout['text-size']) this.map.setLayoutProperty(id, 'text-size', layout['text-size']);
      for (const [name, value] of Object.entries(paint)) this.map.setPaintProperty(id, name, value);
    }
  }

  tilt(flat) {
    if (flat === this.flat) return;
    this.flat = flat;
    this.paint();
    if (this.moved) this.map.easeTo(flat ? FLAT : TILTED);
    else this.#frame(true);
  }

  /** A GPU reset loses all grades, so every road would look clear. */
  #redraw() {
    this.#shown = { base: { ...this.#shown.base }, grades: [] };
    if (this.marked) this.marked.drawn = '';
    this.draw(this.#sheet);
    this.drawBuildings(this.#buildings);
  }

  draw(sheet) {
    const { base, shapes, grades, moving } = (this.#sheet = sheet);
    const before = this.#shown;
    this.#shown = { base, shapes, grades, moving: JSON.stringify(moving) };
    if (base !== before.base) {
      this.map.getSource('base').setData({ type: base.type, features: base.features });
      this.map.getSource('labels').setData(base.labels);
      if (!before.base?.outline.length) this.#frame(false);
    }
    if (shapes !== before.shapes) {
      shapes.features.forEach((feature, index) => {
        const { neutral, large } = sheet.types[feature.properties.type] ?? sheet.types[''] ?? {};
        feature.id = index;
        Object.assign(feature.properties, neutral && { neutral }, large && { large });
      });
      this.map.removeFeatureState({ source: 'layer' });
      this.map.getSource('layer').setData(shapes);
      before.grades = [];
      if (base.outline.length === 0 && !this.moved) this.#frame(false);
    }
    grades.forEach((grade, id) => {
      // households are numerous and look alike; their states would be copied to every new tile
      const { properties, geometry } = shapes.features[id];
      if (properties.personal && geometry?.type === 'Point') return;
      if (grade !== (before.grades[id] ?? USUAL)) this.map.setFeatureState({ source: 'layer', id }, { grade });
    });
    if (this.#shown.moving !== before.moving) this.map.getSource('moving').setData(moving);
  }

  /** Returns the bounds in which buildings are needed, or nothing while the map moves or is too far away. */
  buildingBounds() {
    if (this.map.isMoving() || this.map.getZoom() < BUILDINGS_ZOOM) return undefined;
    const [west, south, east, north] = this.map.getBounds().toArray().flat().map((degrees) => degrees.toFixed(5));
    return { west, south, east, north };
  }

  /** Returns a round distance at the centre of the map, and its length on the screen. */
  scaleBar() {
    const { map } = this;
    const most = SCALE_BAR_PIXELS * scale();
    const span = map.getCenter().distanceTo(map.unproject(map.project(map.getCenter()).add({ x: most, y: 0 })));
    const power = 10 ** Math.floor(Math.log10(span));
    const metres = power * ([5, 2].find((digit) => digit * power <= span) ?? 1);
    return { metres, pixels: (most * metres) / span };
  }

  drawBuildings(buildings) {
    this.#buildings = buildings;
    this.map.getSource('buildings').setData(buildings);
  }

  /** Returns the grade of a feature in the current layer. */
  grade({ id }) {
    return this.#shown.grades[id];
  }

  /** @param pins each with kind, id, place, text, sign, tone and its row among pins at the same place */
  pin(pins) {
    const wanted = new Map(pins.map((pin) => [JSON.stringify(pin), pin]));
    for (const [key, marker] of this.#pins) {
      if (wanted.has(key)) continue;
      marker.remove();
      this.#pins.delete(key);
    }
    for (const [key, { kind, id, place, text, sign, tone, row }] of wanted) {
      if (this.#pins.has(key)) continue;
      const element = document.createElement('div');
      element.className = 'city-pin';
      element.setAttribute('aria-hidden', 'true'); // the lists and the table have the same content
      Object.assign(element.dataset, { kind, id, tone });
      const flag = element.appendChild(document.createElement('span'));
      flag.style.setProperty('--row', row);
      if (kind === 'case') flag.dataset.icon = 'case';
      if (sign) flag.appendChild(document.createElement('b')).textContent = sign;
      if (text) flag.appendChild(document.createElement('span')).textContent = text;
      this.#pins.set(key, new this.library.Marker({ element }).setLngLat(place).addTo(this.map));
      element.removeAttribute('aria-label');
      element.removeAttribute('tabindex');
    }
  }

  /** Highlights the selection and pans to it, unless it was clicked. @param geometry GeoJSON, or nothing */
  mark(key, geometry) {
    const drawn = JSON.stringify(geometry);
    if (drawn !== this.marked?.drawn) {
      this.map.getSource('chosen').setData(geometry ? { type: 'Feature', properties: {}, geometry } : NOTHING);
    }
    const before = this.marked;
    this.marked = { key, geometry, drawn };
    if (key === before?.key) return;
    if (this.byPointer) this.moved = true;
    else if (geometry || before) this.#frame(Boolean(before));
    this.byPointer = false;
  }

  /** Shows the roads that a forecast changes instead of the present traffic, and frames them when they first appear. */
  forecast(roads) {
    const drawn = JSON.stringify(roads);
    if (drawn === this.forecastDrawn) return;
    const shown = roads.features.length > 0;
    if (!shown && !this.forecastDrawn) return;
    this.map.getSource('forecast').setData(roads);
    for (const id of ['lines', 'hatches']) this.map.setLayoutProperty(id, 'visibility', shown ? 'none' : 'visible');
    if (shown && !this.forecastDrawn) {
      this.moved = true;
      this.#fit(roads.features.flatMap(({ geometry }) => positions(geometry)), true);
    }
    this.forecastDrawn = shown ? drawn : undefined;
  }

  whole() {
    this.moved = Boolean(this.marked?.geometry);
    this.#fit(this.#city(), true);
  }

  /** A city without a base map is as large as its layer. */
  #city() {
    const { base, shapes } = this.#shown;
    return (base?.outline.length ? base : shapes)?.outline ?? [];
  }

  #frame(animate) {
    this.moved = false;
    this.#fit(this.marked?.geometry ? positions(this.marked.geometry) : this.#city(), animate);
  }

  /** MapLibre ignores pitch when fitting a box, so this tries camera positions without rendering. */
  #fit(places, animate) {
    const { map } = this;
    const free = this.stage.getBoundingClientRect();
    const all = this.canvas.getBoundingClientRect();
    if (places.length === 0 || Math.min(free.width, free.height, all.width) < 1) return;
    const before = { center: map.getCenter(), zoom: map.getZoom(), pitch: map.getPitch(), bearing: map.getBearing(), padding: map.getPadding() };
    const bounds = places.reduce((box, place) => box.extend(place), new this.library.LngLatBounds());
    const margins = { top: free.top - all.top, left: free.left - all.left, right: all.right - free.right, bottom: all.bottom - free.bottom };
    const padding = Object.fromEntries(Object.entries(margins).map(([side, pixels]) => [side, Math.max(0, pixels)]));
    const camera = { ...(this.flat ? FLAT : TILTED), padding, center: bounds.getCenter(), zoom: 8 };
    const some = places.filter((place, index) => index % Math.ceil(places.length / 400) === 0);
    for (let round = 0; round < 5; round++) {
      map.jumpTo(camera);
      const points = some.map((place) => map.project(place));
      const [[left, right], [top, bottom]] = ['x', 'y'].map((axis) => [Math.min, Math.max].map((end) => end(...points.map((point) => point[axis]))));
      const room = 0.92 * Math.min(free.width / (right - left), free.height / (bottom - top));
      camera.center = map.unproject([(left + right) / 2, (top + bottom) / 2]);
      camera.zoom = Math.min(camera.zoom + Math.log2(room), NEAREST + Math.log2(scale()));
    }
    map.jumpTo(before).easeTo({ ...camera, animate, duration: 700 });
  }
}
