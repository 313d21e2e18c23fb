/**
 * Alerting for the city (ADR 0052). Code defines what a rule measures, and a decision table defines its thresholds.
 * {@link org.chancery.twin.rules.Lookout} detects breaches, and {@link org.chancery.twin.rules.Herald} updates the
 * engine's alerts to match.
 */
package org.chancery.twin.rules;
