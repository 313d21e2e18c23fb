package org.chancery.features.voting.board;

import java.util.function.ObjLongConsumer;

/** The lines of the side ledger, or a copy of some of them. */
@FunctionalInterface
public interface BoardLog {

    /** Passes the lines {@code [from, to)} with their indexes to the reader, in order. */
    void read(long from, long to, ObjLongConsumer<String> reader);
}
