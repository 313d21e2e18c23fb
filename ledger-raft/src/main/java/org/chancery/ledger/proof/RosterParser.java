package org.chancery.ledger.proof;

import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedRoster;

/** Reads a roster that the ledger has already accepted, without verifying its signatures again. */
public final class RosterParser {

    private RosterParser() {}

    /** @throws IllegalArgumentException if the text is not a roster */
    public static MemberRoster parse(String text) {
        try {
            return SignedRoster.parse(text).roster();
        } catch (MalformedTextException e) {
            throw new IllegalArgumentException("a recorded roster cannot be read", e);
        }
    }
}
