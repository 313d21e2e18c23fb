/** Signing key changes that officers authorise on a stopped node. The entry point is {@link LogKeyAdmin}. */
package org.chancery.ledger.raft.keyadmin;
