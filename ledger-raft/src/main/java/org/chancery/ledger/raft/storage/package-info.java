/** A voter's files: the directory layout, Raft log segments and their repair, and the applied position. */
package org.chancery.ledger.raft.storage;
