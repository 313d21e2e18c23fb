/**
 * Benchmarks of a three-node cluster: against standalone Operaton on PostgreSQL, with shards, and with many open cases.
 */
package org.chancery.perf.cluster;
