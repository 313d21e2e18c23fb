/** Benchmarks on business registration: record size, witnesses, conformance and backtests. */
package org.chancery.perf.gate;
