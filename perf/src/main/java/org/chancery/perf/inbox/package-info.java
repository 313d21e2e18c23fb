/** Measures inbox latency with very many tasks. */
package org.chancery.perf.inbox;
