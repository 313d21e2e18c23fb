package org.chancery.twin;

import java.time.Instant;
import java.util.Optional;

/**
 * A text that the journal keeps, and that a record of a case names by its {@linkplain org.chancery.engine.TextHash hash}.
 *
 * @param at when the case got it
 * @param text empty unless this node has one of that hash which names no household's device
 */
public record Exhibit(Kind kind, String hash, Instant at, Optional<String> text) {

    public enum Kind {
        /** See {@link Evidence#read}. */
        EVIDENCE,
        /** Those of one step, with their stages and what was read back. */
        ORDERS
    }
}
