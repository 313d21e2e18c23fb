/** Online backup and restore of a node. The entry point is {@link LedgerBackup}. */
package org.chancery.ledger.raft.backup;
