// Map styles. Grades differ in width, size and outline as well as colour; city-map.css has the matching legend.
import { colours, scale } from './colours.js';

const TOKENS = ['map-district', 'map-border', 'map-parcel', 'map-park', 'map-water', 'map-railway', 'map-building']
  .concat(['map-road', 'map-main-road', 'map-kerb', 'map-district-name', 'map-park-name', 'map-water-name', 'map-tile-white'])
  .concat(['grade-0', 'grade-1', 'grade-2', 'grade-3', 'grade-none', 'ink', 'paper', 'blue'])
  .concat(['neutral-0', 'neutral-1', 'neutral-2', 'neutral-3']);

/** The style names no glyph server, so MapLibre draws the letters itself, in the console's font. */
const FONT = ['Noto Sans SC Variable'];

/** In the order of `ConditionGrade`. A feature without a state has the first, most common grade. */
export const USUAL = '0';
const GRADE = ['coalesce', ['feature-state', 'grade'], USUAL];
const graded = (first, second, third, fourth, doubted, silent, plain) =>
  ['match', GRADE, '0', first, '1', second, '2', third, '3', fourth, '4', doubted, '5', silent, plain];
const is = (type) => ['==', ['get', 'type'], type];
const trend = (name) => ['==', ['get', 'trend'], name];
const shaped = (shape) => ['==', ['geometry-type'], shape];

/** Pixels at the zoom where a district fills a laptop screen; they scale more slowly than the streets. */
const sized = (pixels) => {
  const shift = Math.log2(scale());
  const times = (factor) => ['*', pixels, factor * scale()];
  return ['interpolate', ['exponential', 1.4], ['zoom'], 12 + shift, times(0.35), 15 + shift, times(1), 19 + shift, times(3.5)];
};

/** From further away, buildings are a few pixels each, and a large city has too many. */
export const BUILDINGS_ZOOM = 13;

/** The interactive layers, topmost first. */
export const POINTED = ['moving', 'points', 'households', 'lines', 'areas', 'roads', 'buildings', 'districts'];

/** The layers hidden while the map moves, each with a property that hides it without rebuilding tiles. */
export const DETAILS = {
  districts: 'fill-opacity',
  buildings: 'fill-extrusion-opacity',
  borders: 'line-layer-opacity',
  kerbs: 'line-layer-opacity',
  sleepers: 'line-layer-opacity',
  hatches: 'line-layer-opacity',
  households: 'circle-opacity',
};

/** The office's tiles cover the built-in base map, which shows wherever a tile is missing. */
export function layers(element, flat, tiles) {
  const c = colours(element, TOKENS);
  const all = vectorLayers(c, flat);
  if (!tiles) return all;
  const isBase = ({ id, source }) => ['base', 'buildings', 'labels'].includes(source) && !['borders', 'district-names'].includes(id);
  const brightness = parseInt(c['map-tile-white'].match(/\d+/)) / 255;
  const paint = { 'raster-brightness-max': brightness, 'raster-fade-duration': 0 };
  return [...all.filter(isBase), { id: 'tiles', type: 'raster', source: 'tiles', paint, layout: {} }, ...all.filter((one) => !isBase(one))];
}

/** Uses the page's background, which costs nothing to render. */
function vectorLayers(c, flat) {
  const none = c['grade-none'];
  const grades = [0, 1, 2, 3].map((grade) => ['case', ['has', 'neutral'], c[`neutral-${grade}`], c[`grade-${grade}`]]);
  const tone = graded(...grades, none, none, none);
  const layer = (id, type, source, filter, paint, layout = {}) => ({ id, type, source, filter, paint, layout });
  // Round ends triple the triangles of a short road, and cannot be seen from afar.
  const round = { 'line-cap': ['step', ['zoom'], 'butt', BUILDINGS_ZOOM, 'round'], 'line-join': 'round' };
  const byClass = (main, local, unknown) => ['match', ['get', 'roadClass'], 'main', main, 'local', local, unknown];
  const lane = byClass(7, 4.4, 7);
  const beside = sized(byClass(2.6, 1.6, 2.6)); // each direction on its own side
  const label = (id, filter, minzoom, layout) => ({
    ...layer(id, 'symbol', 'labels', filter, {
      'text-color': ['match', ['get', 'type'], 'District', c['map-district-name'], 'Water', c['map-water-name'], 'Park', c['map-park-name'], c.ink],
      'text-halo-color': c.paper,
      'text-halo-width': 1.4 * scale(),
    }, { 'text-field': ['get', 'name'], 'text-font': FONT, 'text-size': 12 * scale(), 'text-pitch-alignment': 'viewport', ...layout }),
    minzoom,
  });
  return [
    layer('districts', 'fill', 'base', is('District'), { 'fill-color': c['map-district'], 'fill-antialias': false }),
    layer('parcels', 'fill', 'base', is('Parcel'), {
      'fill-color': ['match', ['get', 'use'], 'park', c['map-park'], c['map-parcel']],
      'fill-antialias': false,
    }),
    layer('parks', 'fill', 'base', ['all', is('Park'), shaped('Polygon')], { 'fill-color': c['map-park'], 'fill-antialias': false }),
    layer('water', 'fill', 'base', ['all', is('Water'), shaped('Polygon')], { 'fill-color': c['map-water'], 'fill-antialias': false }),
    layer('rivers', 'line', 'base', ['all', is('Water'), shaped('LineString')], { 'line-color': c['map-water'], 'line-width': sized(4) }),
    layer('walkways', 'line', 'base', is('Walkway'), { 'line-color': c['map-road'], 'line-width': sized(3.4) }, round),
    layer('railways', 'line', 'base', is('Railway'), { 'line-color': c['map-railway'], 'line-width': sized(1) }),
    layer('sleepers', 'line', 'base', is('Railway'), { 'line-color': c['map-railway'], 'line-width': sized(3), 'line-dasharray': [0.25, 3] }),
    layer('areas', 'fill', 'layer', shaped('Polygon'), {
      'fill-color': tone,
      'fill-opacity': graded(0.12, 0.26, 0.32, 0.38, 0, 0, 0),
    }),
    layer('edges', 'line', 'layer', ['all', shaped('Polygon'), is('Parcel')], { 'line-color': tone, 'line-width': sized(1) }),
    layer('kerbs', 'line', 'base', is('Road'), { 'line-color': c['map-kerb'], 'line-width': sized(['+', lane, 1.6]), 'line-offset': beside }, round),
    layer('roads', 'line', 'base', is('Road'), {
      'line-color': byClass(c['map-main-road'], c['map-road'], c['map-road']),
      'line-width': sized(lane),
      'line-offset': beside,
    }, round),
    layer('borders', 'line', 'base', is('District'), {
      'line-color': c['map-border'],
      'line-width': 1.5 * scale(),
      'line-dasharray': [4, 3],
    }),
    layer('chosen-area', 'fill', 'chosen', shaped('Polygon'), { 'fill-color': c.blue, 'fill-opacity': 0.1 }),
    layer('chosen-edge', 'line', 'chosen', shaped('Polygon'), { 'line-color': c.blue, 'line-width': sized(3) }, round),
    // the opacity is the layer's, because a street's sections overlap
    layer('chosen-line', 'line', 'chosen', shaped('LineString'), { 'line-color': c.blue, 'line-layer-opacity': 0.4, 'line-width': sized(30) }, round),
    {
      ...layer('buildings', 'fill-extrusion', 'buildings', is('Building'), {
        'fill-extrusion-color': c['map-building'],
        'fill-extrusion-height': flat ? 0 : ['to-number', ['get', 'height'], 0],
      }),
      minzoom: BUILDINGS_ZOOM,
    },
    layer('lines', 'line', 'layer', shaped('LineString'), {
      'line-color': tone,
      'line-opacity': graded(1, 1, 1, 1, 0, 0, 0),
      'line-width': sized(graded(2.4, 4, 5.8, 8, 5, 5, 5)),
      'line-offset': sized(graded(2.6, 2.8, 3.2, 4.2, 2.6, 2.6, 2.6)),
    }),
    layer('hatches', 'line', 'layer', shaped('LineString'), {
      'line-color': graded(none, none, none, c.paper, c.ink, none, none),
      'line-opacity': graded(0, 0, 0, 1, 1, 1, 0),
      'line-width': sized(2),
      'line-offset': sized(graded(2.6, 2.6, 2.6, 4.2, 2.6, 2.6, 2.6)),
      'line-dasharray': [1.5, 2],
    }),
    layer('forecast-obstructed', 'line', 'forecast', trend('obstructed'), { 'line-color': c.ink, 'line-width': sized(14), 'line-offset': sized(5), 'line-dasharray': [0.4, 0.4] }),
    layer('forecast-unsure', 'line', 'forecast', trend('unsure'), { 'line-color': none, 'line-width': sized(5), 'line-offset': sized(4), 'line-dasharray': [1.5, 1] }),
    layer('forecast-faster', 'line', 'forecast', trend('faster'), { 'line-color': c.blue, 'line-width': sized(5), 'line-offset': sized(4) }),
    layer('forecast-slower', 'line', 'forecast', trend('slower'), { 'line-color': c['grade-3'], 'line-width': sized(9), 'line-offset': sized(5) }),
    label('place-names', ['all', shaped('Point'), ['!', is('District')]], 13, { 'text-max-width': 7, 'text-padding': 6 }),
    label('street-names', ['all', shaped('LineString'), ['any', ['!', ['get', 'minor']], ['>=', ['zoom'], 16]]], 14, {
      'symbol-placement': 'line',
      'symbol-spacing': 320,
      'text-max-angle': 35,
      'text-offset': [0, 1], // on the right of the road, so that its traffic stays visible
    }),
    label('district-names', is('District'), 0, { 'text-size': 14 * scale(), 'text-letter-spacing': 0.06 }),
    { ...label('forecast-labels', shaped('LineString'), 0, { 'text-field': ['get', 'label'], 'symbol-placement': 'line-center', 'text-offset': [0, 1.2] }), source: 'forecast' },
    layer('households', 'circle', 'layer', ['all', shaped('Point'), ['has', 'personal']], { 'circle-color': none, 'circle-radius': sized(1.5) }),
    layer('points', 'circle', 'layer', ['all', shaped('Point'), ['!', ['has', 'personal']]], {
      'circle-color': graded(...grades, c.paper, c.paper, none),
      'circle-radius': sized(['case',
        is('Detector'), graded(1.6, 1.6, 1.6, 1.6, 3.6, 2.4, 1.5), // a trusted one adds nothing to its road's colour
        ['any', ['has', 'large'], is('Signal'), is('Sign')], graded(3.8, 6.1, 8.3, 9.6, 5.8, 5.8, 5.8), // operators select these before they report
        graded(2.4, 3.8, 5.2, 6, 3.6, 2.4, 1.5)]),
      'circle-stroke-color': graded(c.paper, c.paper, c.paper, ['case', is('Detector'), c.paper, c.ink], c.ink, none, none),
      'circle-stroke-width': sized(['case', is('Detector'), graded(1, 1, 1, 1, 2, 1.2, 0), graded(0.5, 0.8, 1, 2, 2, 1.2, 0)]),
    }),
    layer('moving', 'circle', 'moving', shaped('Point'), {
      'circle-color': c.blue,
      'circle-radius': sized(4.5),
      'circle-stroke-color': c.paper,
      'circle-stroke-width': sized(2),
    }),
    layer('chosen-point', 'circle', 'chosen', shaped('Point'), {
      'circle-color': c.blue,
      'circle-opacity': 0.15,
      'circle-radius': 14 * scale(),
      'circle-stroke-color': c.blue,
      'circle-stroke-width': 3 * scale(),
    }),
  ];
}
