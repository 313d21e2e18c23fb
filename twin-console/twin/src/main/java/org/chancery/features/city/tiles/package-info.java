/** Fetches the images of an office's own map service. */
package org.chancery.features.city.tiles;
