/** End-to-end city benchmarks: congestion relief by cases, and ingest throughput. */
package org.chancery.perf.city;
