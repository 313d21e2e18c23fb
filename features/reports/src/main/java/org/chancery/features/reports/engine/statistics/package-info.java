/** Counts and durations of cases and steps, compared with their deadlines and targets. */
package org.chancery.features.reports.engine.statistics;
