// Loads bundled libraries for features, whose own scripts are served unbundled.
window.chanceryLibraries = {
  maps: () => import('./maps.js'),
  charts: () => import('./charts.js'),
};
