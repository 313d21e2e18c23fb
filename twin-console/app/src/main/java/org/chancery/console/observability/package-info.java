/**
 * Health indicators and Prometheus metrics. Each metric family is a
 * {@link io.micrometer.core.instrument.binder.MeterBinder} bean in this package, which Spring Boot binds automatically,
 * and its description appears in the generated docs/reference/metrics.md.
 */
package org.chancery.console.observability;
