/** Benchmarks on business registration: record size, witnesses and backtests. */
package org.chancery.perf.gate;
