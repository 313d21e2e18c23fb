/**
 * What differs between two editions of a service (ADR 0044).
 *
 * <p>A file is read into {@link org.chancery.engine.comparison.Part}s, and all that it says becomes a {@link
 * org.chancery.engine.comparison.Fact} of one of them, known or not. Parts are paired, facts compared. So the lists in this
 * package never decide whether a difference is told, only that one is no more than spelling, or cosmetic.
 */
package org.chancery.engine.comparison;
