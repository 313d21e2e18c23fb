package org.chancery.ledger.raft.consortium;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Sha256;

/** Remembers which voter sent each recent Raft entry as an entry of its own term. Thread-safe. */
final class ProposerLog {

    /** Far more than can be received but not yet applied. */
    private static final int CAPACITY = 16_384;

    private record EntryKey(long term, String hash) {
        EntryKey(long term, ByteString entry) {
            this(term, Sha256.hex(entry.toByteArray()));
        }
    }

    private final SequencedMap<EntryKey, String> proposers = new LinkedHashMap<>();

    void add(long term, ByteString entry, String voter) {
        EntryKey key = new EntryKey(term, entry);
        synchronized (proposers) {
            proposers.putIfAbsent(key, voter);
            if (proposers.size() > CAPACITY) {
                proposers.pollFirstEntry();
            }
        }
    }

    Optional<String> find(long term, ByteString entry) {
        EntryKey key = new EntryKey(term, entry);
        synchronized (proposers) {
            return Optional.ofNullable(proposers.get(key));
        }
    }
}
