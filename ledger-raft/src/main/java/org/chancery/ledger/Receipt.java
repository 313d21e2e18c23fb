package org.chancery.ledger;

/**
 * A publicly verifiable proof that a record is in the log: the record, its disclosed values, a C2SP tlog-proof and the
 * checkpoint.
 *
 * @param index the record's leaf index
 * @param text the whole {@code .receipt} file, UTF-8; the format is described in {@code org.chancery.ledger.verify}
 */
public record Receipt(long index, String text) {}
