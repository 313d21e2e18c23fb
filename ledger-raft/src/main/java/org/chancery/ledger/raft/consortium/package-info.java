/** A voter's defences against other organisations: the roster, validation before apply, and exclusion of a lying leader. */
package org.chancery.ledger.raft.consortium;
