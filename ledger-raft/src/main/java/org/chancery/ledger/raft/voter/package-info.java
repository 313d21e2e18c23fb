/** One running voter: its replicas, RPC, leader placement and other background services. */
package org.chancery.ledger.raft.voter;
