/** Benchmarks of data sharing. */
package org.chancery.perf.exchange;
