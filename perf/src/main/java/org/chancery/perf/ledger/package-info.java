/**
 * Ledger benchmarks: appends compared with etcd, proofs, startup, receipts and witnesses. The only code outside the
 * ledger that uses Ratis: its gRPC is the etcd client, so both systems use the same library.
 */
package org.chancery.perf.ledger;
