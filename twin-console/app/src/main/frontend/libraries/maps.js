import { setWorkerUrl } from 'maplibre-gl';
import worker from 'maplibre-gl/dist/maplibre-gl-worker.mjs?url';

setWorkerUrl(worker);

export { LngLatBounds, Map, Marker, MercatorCoordinate } from 'maplibre-gl';
