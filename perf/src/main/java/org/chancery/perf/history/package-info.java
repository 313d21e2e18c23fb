/**
 * Checks histories of concurrent operations for linearizability (Herlihy and Wing 1990): each operation must appear to
 * take effect at one instant between its call and its response.
 */
package org.chancery.perf.history;
