/** Figures: how cases keep their limits, and how steps keep their targets. */
package org.chancery.console.figures;
