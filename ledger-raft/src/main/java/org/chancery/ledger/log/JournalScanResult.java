package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The result of a read-only scan of the journal.
 *
 * @param header its first frame
 * @param length bytes up to the end of its last valid frame
 * @param durable bytes known to be durable according to the sync marker
 * @param clean whether nothing follows the last valid frame
 */
record JournalScanResult(JournalFrame.Header header, long length, long durable, boolean clean) {

    /**
     * Returns whether the journal must be rewritten before appending. After a failed fsync, the operating system treats
     * unwritten pages as clean and serves them from memory until power is lost; a later fsync reports no error.
     */
    boolean needsRewrite() {
        return !clean || length > durable;
    }

    /** @throws org.chancery.ledger.LedgerException.DamagedStore if a synced part is corrupt */
    static JournalScanResult scan(Path directory, Path file) throws IOException {
        AtomicReference<JournalFrame> first = new AtomicReference<>();
        AtomicLong validLength = new AtomicLong();
        long length;
        try {
            length = LeafJournal.scan(file, (position, frame) -> {
                first.compareAndSet(null, frame);
                validLength.set(position + JournalFrame.PREFIX + frame.body().length);
            });
        } catch (JournalFrame.MalformedFrameException e) {
            throw StoreErrors.damaged(directory, file, validLength.get(), e.getMessage());
        }
        if (!(first.get() instanceof JournalFrame.Header header)) {
            throw StoreErrors.damaged(directory, file, 0, "its first frame is corrupt");
        }
        Optional<JournalSyncMarker> mark = JournalSyncMarker.read(directory, directory.resolve("synced"));
        if (mark.isPresent() && mark.get().base() > header.base()) {
            throw StoreErrors.damaged(directory, file, 0, "it was replaced by an older journal");
        }
        long durable = mark.filter(known -> known.base() == header.base())
                .map(JournalSyncMarker::length)
                .orElse((long) header.encode().length); // the header is always durable
        if (durable > length) {
            throw StoreErrors.damaged(directory, file, length, "a corrupt frame in a part that was synced");
        }
        return new JournalScanResult(header, length, durable, Files.size(file) == length);
    }
}
