/** Fault injection: kills a node at a chosen commit gate step, restarts it, and compares the engine with the ledger. */
package org.chancery.perf.faults;
