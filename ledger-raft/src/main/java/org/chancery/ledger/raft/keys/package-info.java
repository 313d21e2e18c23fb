/** The log's signing keys and the group's data keys, as running voters store and share them. */
package org.chancery.ledger.raft.keys;
