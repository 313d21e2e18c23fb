/** The node list, member keys and addresses, and the rules for changing the list. */
package org.chancery.ledger.raft.membership;
