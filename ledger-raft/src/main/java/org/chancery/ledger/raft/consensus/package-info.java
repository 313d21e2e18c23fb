/** The Raft server and a ledger's commit path: propose, batch, apply, and sign checkpoints. */
package org.chancery.ledger.raft.consensus;
