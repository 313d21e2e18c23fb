/**
 * The city operations view and its GeoJSON layers. A {@code CityMapSnapshot} grades all entities once for all viewers,
 * and the map fetches it from {@code CityFeedController}. All text and controls are plain HTML next to the map (ADR
 * 0054).
 */
package org.chancery.features.city.console.dashboard;
