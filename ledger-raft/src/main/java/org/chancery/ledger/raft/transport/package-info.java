/** Connections between members: mutual TLS, request framing, and the transfer of leaves and files. */
package org.chancery.ledger.raft.transport;
