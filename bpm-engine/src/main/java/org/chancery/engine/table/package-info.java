/**
 * What can be known of decisions without deciding a case (DMN 1.3 §6.3, §8.2, §8.3): gaps, overlaps and rows that never
 * count; cells that are no FEEL or do not fit their column; requirements that lead nowhere, or in a circle.
 *
 * <p>The constants that a column names cut its values into pieces within which no cell can tell two values apart
 * ({@link org.chancery.engine.table.Axis}). A row is then a box of pieces, and every question is one about sets. A cell
 * that is more than constants may match anything and surely matches nothing: what is found holds whatever it computes,
 * and its row is named as not analysed. Allowed values are believed, though the engine does not enforce them. A missing
 * value is thought of only in columns where a cell says {@code null}.
 */
package org.chancery.engine.table;
