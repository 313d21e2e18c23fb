package org.chancery.rules;

import java.time.Instant;
import java.time.LocalDate;

/**
 * The end of a time limit.
 *
 * @param day the last day of the period
 * @param at the office's closing time on that day
 * @param provisional whether it depends on a calendar that the State Council has not yet confirmed
 */
public record LegalDeadline(LocalDate day, Instant at, boolean provisional) {}
