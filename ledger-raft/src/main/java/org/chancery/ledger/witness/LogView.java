package org.chancery.ledger.witness;

import java.util.List;
import org.chancery.ledger.Hash;

/** A witness's read access to a log. The data is untrusted until verified against a signed root. */
public interface LogView {

    /** Returns the current number of entries. */
    long size();

    /** RFC 9162 §2.1.4 proof that the tree of {@code from} leaves is a prefix of the tree of {@code to} leaves. */
    List<Hash> consistencyProof(long from, long to);

    /** Returns a prefix of the entries {@code [from, to)}: at least one and at most 1,000. */
    List<byte[]> entries(long from, long to);
}
