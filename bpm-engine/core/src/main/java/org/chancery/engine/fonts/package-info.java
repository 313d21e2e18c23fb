/** Tracks the documents that wait for a font. */
package org.chancery.engine.fonts;
