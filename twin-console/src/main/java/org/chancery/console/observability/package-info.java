/**
 * Health indicators and Prometheus metrics. Each metric family is a
 * {@link io.micrometer.core.instrument.binder.MeterBinder} bean in this package, which Spring Boot binds automatically,
 * and has a row in the table in docs/reference/metrics.md; a test compares the two.
 */
package org.chancery.console.observability;
