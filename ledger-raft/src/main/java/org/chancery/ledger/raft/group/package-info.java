/** Starts the voters of one process and implements the ledger API on them. */
package org.chancery.ledger.raft.group;
