/** Creates a cluster, joins nodes and applies membership changes. The entry point is {@link ClusterSetup}. */
package org.chancery.ledger.raft.cluster;
