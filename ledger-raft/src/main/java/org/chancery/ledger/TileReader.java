package org.chancery.ledger;

/** Reads a log's Merkle tree and entries as C2SP tlog-tiles. Thread-safe. */
public interface TileReader {

    /** Hashes in a full tile, entries in a full bundle. */
    int WIDTH = 256;

    /**
     * Returns the first hashes of a hash tile, 32 bytes each.
     *
     * @param width number of hashes, from 1 to {@link #WIDTH}
     * @throws IllegalArgumentException if they are beyond the end of the log
     */
    byte[] tile(int level, long index, int width);

    /**
     * Returns the first entries of an entry bundle, each prefixed with its length as a big-endian u16.
     *
     * @param width number of entries, from 1 to {@link #WIDTH}
     * @throws IllegalArgumentException if they are beyond the end of the log
     */
    byte[] entries(long index, int width);
}
