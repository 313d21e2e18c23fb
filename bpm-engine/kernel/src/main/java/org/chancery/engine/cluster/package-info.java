/**
 * Runs one engine across several processes: the ledger's leader executes commands and the other nodes are standbys. A
 * command sent to a standby is forwarded and executed exactly once, even across leader changes.
 */
package org.chancery.engine.cluster;
