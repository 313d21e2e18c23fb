/**
 * Alerting for the city (ADR 0052). Code defines what a rule measures, and a decision table defines its thresholds.
 * {@link org.chancery.features.city.twin.alerting.BreachDetector} detects breaches, and
 * {@link org.chancery.features.city.twin.alerting.AlertReconciler} updates the engine's alerts to match.
 */
package org.chancery.features.city.twin.alerting;
