/**
 * Static analysis of decisions (DMN 1.3 §6.3, §8.2, §8.3). It finds gaps, overlaps and redundant rules, invalid or
 * mistyped cells, and dangling or cyclic requirements.
 *
 * <p>The constants in a column partition its values into classes that no cell can distinguish further
 * ({@link org.chancery.engine.dmnanalysis.InputAxis}). Each rule is then a region of partitions, and every check is a
 * set operation. A non-constant cell possibly matches everything and definitely matches nothing, so findings hold
 * whatever it computes; its rule is reported as not analysed. Allowed values are assumed to hold, although the engine
 * does not enforce them. A missing value is considered only in columns where a cell mentions {@code null}.
 */
package org.chancery.engine.dmnanalysis;
