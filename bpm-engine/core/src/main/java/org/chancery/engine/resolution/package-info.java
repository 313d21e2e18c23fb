/** Keeps the resolutions without which administrators cannot change a governed cluster. */
package org.chancery.engine.resolution;
