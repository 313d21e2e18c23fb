/** The replicated table of data subjects' keys, which has its own Raft group so that keys can be erased. */
package org.chancery.ledger.raft.subjectkeys;
